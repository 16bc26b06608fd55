using System.Text.Json;
using System.Text.Json.Nodes;
using GitOpsKafka.Platform.Resources;
using GitOpsKafka.Platform.Rules;

namespace GitOpsKafka.Platform.Policies;

/// <summary>
/// Related resources in which each one outside Git has the spec that a worker last applied, if that spec has a guard.
/// An edit with kubectl is live before the planner can block it. Immutable.
/// </summary>
internal sealed class LastAppliedResources(IRelatedResources live) : IRelatedResources
{
    public Resource? Find(ResourceKey key) => live.Find(key) is { } found ? ReadApplied(found) ?? found : null;

    private static Resource? ReadApplied(Resource live)
    {
        if (
            live.Metadata.Labels.ContainsKey(MetadataKeys.Source)
            || live.Metadata.Annotations.GetValueOrDefault(MetadataKeys.AppliedSpec) is not { } spec
            || !DataLossGuard.IsRecordedIn(spec)
        )
            return null;
        try
        {
            var json = new JsonObject
            {
                ["apiVersion"] = ResourceKinds.ApiVersion,
                ["kind"] = live.Key.Kind,
                ["metadata"] = new JsonObject { ["name"] = live.Key.Name, ["namespace"] = live.Key.Namespace },
                ["spec"] = JsonNode.Parse(spec),
            };
            return ResourceJson.TryRead(
                ResourceKinds.Get(live.Key.Kind),
                JsonSerializer.SerializeToElement(json),
                out _
            );
        }
        catch (JsonException)
        {
            // A manual edit has corrupted the annotation.
            return null;
        }
    }
}
