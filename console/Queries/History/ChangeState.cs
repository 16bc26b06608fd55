namespace GitOpsKafka.Queries.History;

/// <summary>How far a change has come. The members are in the order in which they need attention.</summary>
public enum ChangeState
{
    Failed,
    Blocked,

    /// <summary>An attempt failed, and the change will be tried again.</summary>
    Retrying,
    Running,

    /// <summary>The change was requested, and no worker has started it.</summary>
    Pending,

    /// <summary>The deletion waits for the end of a deletion delay.</summary>
    Delayed,

    /// <summary>A user has canceled the delayed deletion, so the resource stays although Git lacks it.</summary>
    Canceled,
    Applied,

    /// <summary>The live state already matched the change.</summary>
    Unchanged,
    Superseded,

    /// <summary>The change was blocked, and was then reverted or replaced by another change.</summary>
    Withdrawn,
}

/// <summary>Classifies the states of changes. Pure.</summary>
public static class ChangeStates
{
    /// <summary>The states of a change that is in progress.</summary>
    public static ImmutableArray<ChangeState> Open { get; } =
    [ChangeState.Retrying, ChangeState.Running, ChangeState.Pending];

    /// <summary>The states of a change that the reconciler does not request.</summary>
    public static ImmutableArray<ChangeState> Held { get; } =
    [ChangeState.Blocked, ChangeState.Delayed, ChangeState.Canceled];

    public static bool IsOpen(ChangeState state) =>
        state is ChangeState.Retrying or ChangeState.Running or ChangeState.Pending;

    public static StatusLevel LevelOf(ChangeState state) =>
        state switch
        {
            ChangeState.Applied => StatusLevel.Success,
            ChangeState.Failed or ChangeState.Blocked or ChangeState.Retrying => StatusLevel.Error,
            ChangeState.Running or ChangeState.Pending or ChangeState.Delayed => StatusLevel.Warning,
            _ => StatusLevel.Inactive,
        };
}
