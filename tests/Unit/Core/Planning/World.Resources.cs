namespace GitOpsKafka.Tests.Unit.Core.Planning;

internal sealed partial class World
{
    /// <summary>Adds a live resource that was applied from Git and whose change is complete.</summary>
    public World Has(DesiredResource resource, Action<JsonObject>? edit = null)
    {
        var effect = (Effect.ApplyObject)Planner.PlanOne(resource, Commit, World.Empty)!.Effects[0];
        var record = AppliedManifest.For(effect.Desired) with { ChangedIn = Commit.Sha };
        Store(effect.Desired, json =>
        {
            json["status"]![AppliedManifest.Field] = JsonSerializer.SerializeToNode(record, ResourceJson.Options);
            edit?.Invoke(json);
        });
        return this;
    }

    /// <summary>Adds a live resource that was applied with kubectl and is not managed by Git.</summary>
    public World HasUnmanaged(DesiredResource resource, Action<JsonObject>? edit = null)
    {
        Store(resource.Manifest, json =>
        {
            json["metadata"]!["annotations"] = new JsonObject();
            json["metadata"]!["managedFields"] = JsonNode.Parse(
                """[{"manager":"kubectl-client-side-apply","operation":"Update","fieldsType":"FieldsV1","fieldsV1":{"f:spec":{".":{}}}}]"""
            );
            edit?.Invoke(json);
        });
        return this;
    }

    /// <summary>
    /// Writes the annotations and finalizers that a worker sets when it adopts an unmanaged resource.
    /// </summary>
    public World MarkAdopted(ResourceKey key)
    {
        var live = GetLive(key);
        var adoption = Planner
            .PlanOne(UnmanagedResources.DesiredOf(live)!, Commit, Observed)!
            .Effects.OfType<Effect.ApplyObject>()
            .First()
            .Desired;
        return Edit(
            candidate => candidate == live.Key,
            json =>
            {
                json["metadata"]!["annotations"] = adoption.ToNode()["metadata"]!["annotations"]!.DeepClone();
                json["metadata"]!["finalizers"] = adoption.ToNode()["metadata"]!["finalizers"]?.DeepClone();
            }
        );
    }

    /// <summary>
    /// Replaces the spec of the live resource with that of <paramref name="other"/>, as a kubectl edit would.
    /// </summary>
    public World ReplaceSpec(DesiredResource other) =>
        Edit(
            key => key == other.Manifest.Key,
            json =>
            {
                json["spec"] = other.Manifest.ToNode()["spec"]!.DeepClone();
                json["metadata"]!["generation"] = 2;
            }
        );

    public KubeObject GetLive(ResourceKey key) => _objects[ResourceKinds.ObjectOf(key)];
}
