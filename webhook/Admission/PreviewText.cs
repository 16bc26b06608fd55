using System.Collections.Immutable;
using GitOpsKafka.Platform.Kinds.Clusters;
using GitOpsKafka.Platform.Planning;

namespace GitOpsKafka.Webhook.Admission;

/// <summary>
/// Formats each effect as one warning, with the same wording as the plan. Items that would make a warning too long for
/// the API server are only counted. Pure.
/// </summary>
internal static class PreviewText
{
    /// <summary>The limit in characters.</summary>
    private const int MaxReasonsLength = 90;

    // The length of "this change will restart … and 999 more because of … and 99 more"
    private const int FixedTextLength = 65;

    public static ImmutableArray<string> ToWarnings(ImmutableArray<Effect> effects) =>
        [
            .. effects.Select(
                (effect, index) => (index == 0 ? "this change will " : "then ") + Shorten(effect).Describe()
            ),
        ];

    private static Effect Shorten(Effect effect)
    {
        if (effect is not ClusterEffect.RestartNodes restart)
            return effect;
        var reasons = JoinWithin(restart.Reasons, MaxReasonsLength);
        return new ClusterEffect.RestartNodes(
            [JoinWithin(restart.Pods, WarningList.MaxWarningLength - FixedTextLength - reasons.Length)],
            [reasons]
        );
    }

    /// <summary>Joins as many names as fit, and at least one.</summary>
    private static string JoinWithin(ImmutableArray<string> names, int maxLength)
    {
        var shown = names.TakeWhile((name, index) => (maxLength -= name.Length + 2) >= 0 || index == 0).ToArray();
        var list = string.Join(", ", shown);
        return shown.Length == names.Length ? list : $"{list} and {names.Length - shown.Length} more";
    }
}
