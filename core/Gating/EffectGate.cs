namespace GitOpsKafka.Core.Gating;

/// <summary>Decides whether an effect may proceed now. Pure.</summary>
public static class EffectGate
{
    /// <param name="pods">The names of the pods that the effect acts on, if any.</param>
    /// <returns>Null if the effect may proceed.</returns>
    public static Denial? Decide(EffectClass effect, GateFacts facts, params IEnumerable<string> pods)
    {
        if (facts.IsSuperseded)
            return new(Blocker.NewerChange, "the newer change to start", "a newer change replaces this one");
        if (effect == EffectClass.Irreversible && facts.Doubt is { } doubt)
            return new(
                Blocker.Unconfirmed,
                "the reconciler to confirm the change",
                $"{doubt}, so the reconciler must confirm this change, which cannot be undone"
            );
        return facts.Pauses.FirstOrDefault(pause => pause.Pod is null || pods.Contains(pause.Pod))
            ?? (effect == EffectClass.Disruptive ? facts.ClientProtection : null);
    }
}
