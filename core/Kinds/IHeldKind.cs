namespace GitOpsKafka.Core.Kinds;

/// <summary>
/// The definition of a kind whose changes wait while a resource of an <see cref="IHoldingKind"/> claims a topic that
/// they depend on. See decision 0047.
/// </summary>
public interface IHeldKind
{
    /// <summary>Whether a held resource stays Ready as long as it needs no change.</summary>
    bool StaysReadyWhileHeld { get; }

    /// <summary>Returns what the changes of the resource must wait for, or null if they may proceed.</summary>
    Hold? FindHold(Resource resource, Holds holds);
}
