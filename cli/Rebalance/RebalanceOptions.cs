using System.CommandLine;
using System.CommandLine.Parsing;
using GitOpsKafka.Core.Balancing;

namespace GitOpsKafka.Cli.Rebalance;

/// <summary>The flags of <c>rebalance plan</c> and <c>rebalance apply</c>: the brokers to drain or fill.</summary>
internal sealed class RebalanceOptions(Command command)
{
    private readonly Option<int[]> _drain = AddBrokerList(command, "--drain", "The brokers to move all replicas off.");
    private readonly Option<int[]> _fill = AddBrokerList(
        command,
        "--fill",
        "The brokers to fill up to their share of replicas. No other broker receives replicas."
    );

    public BalanceRequest ReadRequest() => new([.. _drain.Values], [.. _fill.Values]);

    /// <exception cref="CommandException">A broker does not exist, or is to be both drained and filled.</exception>
    public static void CheckBrokers(BalanceRequest request, HashSet<int> brokerIds)
    {
        if (request.Drain.Union(request.Fill).Except(brokerIds) is { IsEmpty: false } unknown)
            throw new CommandException(
                $"broker {string.Join(", ", unknown)} not found; the live brokers are "
                    + $"{string.Join(", ", brokerIds.Order())}"
            );
        if (request.Drain.Intersect(request.Fill) is { IsEmpty: false } both)
            throw new CommandException($"broker {string.Join(", ", both)} cannot be both drained and filled");
    }

    private static Option<int[]> AddBrokerList(Command command, string name, string description)
    {
        var option = command.AddOption<int[]>(name, description, "ID,...");
        option.CustomParser = ParseBrokerIds;
        return option;
    }

    private static int[] ParseBrokerIds(ArgumentResult result)
    {
        var ids = ImmutableArray.CreateBuilder<int>();
        foreach (var item in result.Tokens.SelectMany(token => token.Value.Split(',', StringSplitOptions.TrimEntries)))
        {
            if (int.TryParse(item, NumberStyles.None, CultureInfo.InvariantCulture, out var id))
                ids.Add(id);
            else
                result.AddError($"\"{item}\" is not a valid broker id: expected a comma-separated list of integers");
        }

        return [.. ids];
    }
}
