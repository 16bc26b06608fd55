using System.Text.Json.Serialization;

namespace GitOpsKafka.Core.Events;

/// <summary>
/// The serialized form of an <see cref="Effect"/>. It serves only display and counting, because workers plan their own
/// effects. Immutable.
/// </summary>
/// <param name="Kind">The type name of the effect in camelCase, such as <c>scaleNodes</c>.</param>
/// <param name="Risk">The most severe risk of the step. If the field risks exists, it takes precedence.</param>
public sealed record EffectData(string Kind, string Summary, RiskClass Risk)
{
    /// <summary>All risks in increasing order of severity; null if <see cref="Risk"/> says everything.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<RiskClass>? Risks { get; init; }

    public static EffectData Of(Effect effect)
    {
        var name = effect.GetType().Name;
        ImmutableArray<RiskClass> risks = [.. effect.Hazards.Select(hazard => hazard.Risk).Distinct().Order()];
        return new EffectData(char.ToLowerInvariant(name[0]) + name[1..], effect.Describe(), risks.LastOrDefault())
        {
            Risks = risks.Length > 1 ? risks : null,
        };
    }

    /// <summary>Returns all risks in increasing order of severity. It is empty for a safe effect.</summary>
    public ImmutableArray<RiskClass> AllRisks() => Risks ?? (Risk == RiskClass.Safe ? [] : [Risk]);

    /// <summary>Returns whether this describes the effect, however a release has rated it.</summary>
    public bool Describes(Effect effect) => Of(effect) is var other && (Kind, Summary) == (other.Kind, other.Summary);
}
