namespace GitOpsKafka.Platform.Gating;

/// <summary>What can stop an effect. If several apply, the <see cref="EffectGate"/> reports the first.</summary>
[Flags]
public enum Blocker
{
    None = 0,
    Cancellation = 1 << 0,
    StaleRequest = 1 << 1,
    ResourceSuspension = 1 << 2,
    SourceSuspension = 1 << 3,
    ReconcilerPause = 1 << 4,
    NewerRequest = 1 << 5,
    UnknownHead = 1 << 6,
    Unconfirmed = 1 << 7,
    Restore = 1 << 8,
    Approval = 1 << 9,
    Pause = 1 << 10,
    Hold = 1 << 11,
    ErrorBudget = 1 << 12,
    Window = 1 << 13,
}
