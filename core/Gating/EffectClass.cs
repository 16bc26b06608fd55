namespace GitOpsKafka.Core.Gating;

/// <summary>What an effect can harm, which decides what it waits for. See docs/reference/waits.md.</summary>
public enum EffectClass
{
    /// <summary>It destroys no last copy of any data, and interrupts no client that is still served.</summary>
    Reversible,

    /// <summary>Clients can notice it.</summary>
    Disruptive,

    /// <summary>No revert can undo it.</summary>
    Irreversible,
}
