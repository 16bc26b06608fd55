using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Platform.Events;

/// <summary>
/// The serialized form of an <see cref="Effect"/>. It serves only display and counting, because workers plan their own
/// effects. Immutable.
/// </summary>
/// <param name="Kind">The type name of the effect in camelCase, such as <c>scaleNodes</c>.</param>
public sealed record EffectData(string Kind, string Summary, RiskClass Risk)
{
    public static EffectData Of(Effect effect)
    {
        var name = effect.GetType().Name;
        return new EffectData(char.ToLowerInvariant(name[0]) + name[1..], effect.Describe(), effect.Risk);
    }
}
