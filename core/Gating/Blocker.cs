namespace GitOpsKafka.Core.Gating;

/// <summary>What can stop an effect. If several apply, the <see cref="EffectGate"/> reports the first.</summary>
public enum Blocker
{
    /// <summary>Another change of the resource is queued.</summary>
    NewerChange,

    /// <summary>Git may no longer contain the change.</summary>
    Unconfirmed,

    /// <summary>A user has set one of the inputs of a <see cref="Gating.Pause"/>.</summary>
    Pause,

    /// <summary>No maintenance window is open, or an error budget burns too fast.</summary>
    ClientProtection,
}
