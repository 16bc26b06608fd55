namespace GitOpsKafka.Core.Planning.Live;

/// <summary>
/// A value that is derived from all live resources of a kind, and that <see cref="LiveIndexes"/> updates with each
/// watch event. Immutable.
/// </summary>
internal interface ILiveSummary
{
    /// <summary>Returns the summary after one resource has changed. It must not throw for an invalid one.</summary>
    /// <param name="before">Null if the resource is new.</param>
    /// <param name="after">Null if the resource is deleted.</param>
    ILiveSummary Replace(KubeObject? before, KubeObject? after);
}
