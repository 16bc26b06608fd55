using System.Globalization;

namespace GitOpsKafka.TestCluster;

/// <summary>Parses the output of <c>kafka-consumer-groups.sh --describe</c>.</summary>
public static class ConsumerGroupsTool
{
    /// <summary>Returns the rows of all tables. The names in them must not contain spaces.</summary>
    public static List<ConsumerGroupRow> Parse(string output) =>
        [
            .. from line in output.Split('\n')
            let cells = line.Split(' ', StringSplitOptions.RemoveEmptyEntries)
            where cells.Length == 9 && int.TryParse(cells[2], CultureInfo.InvariantCulture, out _)
            select new ConsumerGroupRow(
                cells[0],
                cells[1],
                int.Parse(cells[2], CultureInfo.InvariantCulture),
                Number(cells[3]),
                Number(cells[4]),
                Number(cells[5]),
                cells[6] == "-" ? null : cells[6]
            ),
        ];

    private static long? Number(string cell) => cell == "-" ? null : long.Parse(cell, CultureInfo.InvariantCulture);
}

/// <summary>One partition of a consumer group. A value is null if the tool prints a dash. Immutable.</summary>
public sealed record ConsumerGroupRow(
    string Group,
    string Topic,
    int Partition,
    long? Committed,
    long? End,
    long? Lag,
    string? Member
);
