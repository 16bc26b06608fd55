namespace GitOpsKafka.Worker.Scheduling;

/// <summary>The changes of a parent that count as a change of each resource that references it.</summary>
internal enum ParentTrigger
{
    None,

    /// <summary>The parent was deleted, or has changed while it is being deleted.</summary>
    Deletion,

    AnyChange,
}
