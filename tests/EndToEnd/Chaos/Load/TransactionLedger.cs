namespace GitOpsKafka.Tests.EndToEnd.Chaos.Load;

/// <summary>
/// Records the outcome of each transaction, and compares the outcomes with what a consumer reads. Transactions are
/// numbered from 0, and each writes its number once to every partition of the load. Thread-safe.
/// </summary>
internal sealed class TransactionLedger
{
    private readonly Lock _gate = new();
    private readonly List<TransactionOutcome> _outcomes = [];
    private DateTimeOffset? _lastCommit;

    /// <summary>The longest time between two consecutive commits.</summary>
    public TimeSpan LongestStall { get; private set; }

    public int NextNumber
    {
        get
        {
            lock (_gate)
                return _outcomes.Count;
        }
    }

    public int Count(TransactionOutcome outcome)
    {
        lock (_gate)
            return _outcomes.Count(recorded => recorded == outcome);
    }

    /// <summary>Records the outcome of the transaction <see cref="NextNumber"/>.</summary>
    /// <returns>For a commit, the time since the previous commit. Otherwise zero.</returns>
    public TimeSpan Record(TransactionOutcome outcome, DateTimeOffset time)
    {
        lock (_gate)
        {
            _outcomes.Add(outcome);
            if (outcome != TransactionOutcome.Committed)
                return TimeSpan.Zero;
            var stall = time - (_lastCommit ?? time);
            _lastCommit = time;
            if (stall > LongestStall)
                LongestStall = stall;
            return stall;
        }
    }

    /// <summary>Returns the violations of Kafka's guarantees, or an empty list.</summary>
    /// <param name="partitions">The numbers that a read_committed consumer read from each partition, in order.</param>
    public List<string> FindViolations(IReadOnlyList<IReadOnlyList<int>> partitions)
    {
        List<TransactionOutcome> outcomes;
        lock (_gate)
            outcomes = [.. _outcomes];
        var violations = new List<string>();
        foreach (var (partition, numbers) in partitions.Index())
        {
            var committed = NumbersWith(TransactionOutcome.Committed).ToList();
            Add($"acknowledged records are lost from partition {partition}", committed.Except(numbers));
            Add(
                $"records are duplicated in partition {partition}",
                numbers.CountBy(number => number).Where(count => count.Value > 1).Select(count => count.Key)
            );
            Add(
                $"records are reordered in partition {partition}",
                numbers.Zip(numbers.Skip(1)).Where(pair => pair.Second < pair.First).Select(pair => pair.Second)
            );
            Add(
                $"records that were never committed are visible in partition {partition}",
                numbers.Except(committed).Except(NumbersWith(TransactionOutcome.Unknown))
            );
        }

        Add(
            "transactions with an unknown outcome are visible in only some partitions",
            NumbersWith(TransactionOutcome.Unknown)
                .Where(number => partitions.Select(numbers => numbers.Contains(number)).Distinct().Count() > 1)
        );
        return violations;

        IEnumerable<int> NumbersWith(TransactionOutcome outcome) =>
            Enumerable.Range(0, outcomes.Count).Where(number => outcomes[number] == outcome);

        void Add(string problem, IEnumerable<int> numbers)
        {
            if (numbers.ToList() is { Count: > 0 } found)
                violations.Add($"{found.Count} {problem}: {string.Join(", ", found.Take(10))}");
        }
    }

    public override string ToString() =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{Count(TransactionOutcome.Committed)} committed, {Count(TransactionOutcome.Aborted)} aborted, "
                + $"{Count(TransactionOutcome.Unknown)} unknown"
        );
}
