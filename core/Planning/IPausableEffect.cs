namespace GitOpsKafka.Core.Planning;

/// <summary>An effect that an annotation can delay without blocking its change.</summary>
public interface IPausableEffect
{
    /// <summary>Returns whether the annotations of the live resource stop all that remains of the effect.</summary>
    bool IsPausedBy(KubeObject? live);
}
