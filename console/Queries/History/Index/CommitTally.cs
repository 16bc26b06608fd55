namespace GitOpsKafka.Queries.History.Index;

/// <summary>Counts the changes of one commit. Not thread-safe.</summary>
internal sealed class CommitTally(int number, CommitState state)
{
    private static readonly ChangeState[] States = Enum.GetValues<ChangeState>();

    private readonly int[] _states = new int[States.Length];
    private readonly int[] _operations = new int[Enum.GetValues<ChangeOperation>().Length];
    private readonly int[] _risks = new int[Enum.GetValues<RiskClass>().Length];

    public int Number => number;

    public CommitState State => state;

    public DateTimeOffset? LastOutcome { get; private set; }

    public ImmutableArray<StateCount> Counts =>
        [.. States.Select(each => new StateCount(each, _states[(int)each])).Where(count => count.Count > 0)];

    public PlanCounts Plan =>
        new(
            _operations[(int)ChangeOperation.Create],
            _operations[(int)ChangeOperation.Update] + _operations[(int)ChangeOperation.Restore],
            _operations[(int)ChangeOperation.Delete],
            _risks[(int)RiskClass.Restart],
            _risks[(int)RiskClass.DataLoss]
        );

    public void Add(AuditTable table, ChangeRow change)
    {
        _states[(int)change.State]++;
        if (change.Outcome != 0 && (LastOutcome is null || table.Events[change.Outcome].Time > LastOutcome))
            LastOutcome = table.Events[change.Outcome].Time;
        if (table.Origins[change.Origin] is not { } origin)
            return;
        _operations[(int)origin.Operation]++;
        _risks[(int)origin.Risk]++;
    }
}
