namespace GitOpsKafka.Core.Kinds;

/// <summary>The definition of a kind for which the webhook warns about the disruptive effects of an update.</summary>
public interface IPreviewedKind
{
    /// <summary>Returns the effects to warn about, in execution order. May be empty.</summary>
    /// <param name="observed">The state in the webhook's cache, which has no views of servers.</param>
    ImmutableArray<Effect> PreviewUpdate(KubeObject live, KubeObject updated, ObservedState observed);
}
