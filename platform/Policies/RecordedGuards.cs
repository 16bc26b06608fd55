using System.Text.Json;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Planning;
using GitOpsKafka.Platform.Planning.Diffing;
using GitOpsKafka.Platform.Resources;

namespace GitOpsKafka.Platform.Policies;

/// <summary>
/// Writes and reads <see cref="MetadataKeys.AppliedGuards"/>. After drift has removed a guard from the live
/// resource, one commit could otherwise both remove it from Git and lose data. Pure.
/// </summary>
internal static class RecordedGuards
{
    /// <summary>Returns the annotation for a resource from Git; null if the apply must omit it.</summary>
    public static string? Write(Resource declared, KubeObject? live)
    {
        var guards = AppliedPolicy
            .PoliciesOf(declared)
            .Where(policy => policy is { AcknowledgeDataLoss: true, Action: PolicyAction.Deny })
            .Select(policy => new Policy
            {
                Name = policy.Name,
                Scope = policy.Scope,
                Tenants = policy.Tenants,
                AcknowledgeDataLoss = true,
            })
            .ToList();

        // An apply keeps an omitted annotation that another manager owns, such as the tool that has restored it.
        var annotation = new FieldDelta($"metadata.annotations[{MetadataKeys.AppliedGuards}]", null, null);
        var wouldStay =
            live?.Annotation(MetadataKeys.AppliedGuards) is not null && !FieldOwners.Of(live, [annotation]).IsEmpty;
        return guards.Count > 0 || wouldStay ? JsonSerializer.Serialize(guards, ResourceJson.Options) : null;
    }

    /// <summary>Returns the guards that a live resource had when it was last applied from Git.</summary>
    public static IReadOnlyList<Policy> Read(Resource live)
    {
        if (
            !live.Metadata.Labels.ContainsKey(MetadataKeys.Source)
            || live.Metadata.Annotations.GetValueOrDefault(MetadataKeys.AppliedGuards) is not { } guards
        )
            return [];
        try
        {
            return JsonSerializer.Deserialize<List<Policy>>(guards, ResourceJson.Options) ?? [];
        }
        catch (JsonException)
        {
            // A manual edit has corrupted the annotation, so only the spec counts.
            return [];
        }
    }
}
