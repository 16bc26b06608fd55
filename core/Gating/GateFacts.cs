namespace GitOpsKafka.Core.Gating;

/// <summary>The input of the <see cref="EffectGate"/>. No default value stops an effect. Immutable.</summary>
public sealed record GateFacts
{
    public static GateFacts None { get; } = new();

    /// <summary>Whether a newer change of the resource is queued.</summary>
    public bool IsSuperseded { get; init; }

    /// <summary>Why the newest commit may no longer contain the change.</summary>
    public string? Doubt { get; init; }

    public ImmutableArray<Pause> Pauses { get; init; } = [];

    /// <summary>The wait for a maintenance window or an error budget.</summary>
    public Denial? ClientProtection { get; init; }

    public GateFacts With(Pause? pause) => pause is null ? this : this with { Pauses = Pauses.Add(pause) };
}
