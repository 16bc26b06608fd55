using k8s.Models;

namespace GitOpsKafka.Core.Rendering;

/// <summary>
/// Converts a label selector to the form that the API server stores, without empty fields. In a field that is compared
/// atomically, an empty value would otherwise appear as permanent drift.
/// </summary>
internal static class LabelSelectors
{
    public static V1LabelSelector? Of(LabelSelector? selector) =>
        selector is null
            ? null
            : new V1LabelSelector
            {
                MatchLabels = selector.MatchLabels is { Count: > 0 } labels
                    ? new Dictionary<string, string>(labels, StringComparer.Ordinal)
                    : null,
                MatchExpressions = selector.MatchExpressions is { Count: > 0 } requirements
                    ? [.. requirements.Select(Of)]
                    : null,
            };

    private static V1LabelSelectorRequirement Of(LabelRequirement requirement) =>
        new()
        {
            Key = requirement.Key,
            OperatorProperty = requirement.Operator,
            Values = requirement.Values is { Count: > 0 } values ? [.. values] : null,
        };
}
