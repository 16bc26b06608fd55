using GitOpsKafka.Core.Approvals;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;

namespace GitOpsKafka.Tests.Unit.Core.Planning;

/// <summary>Builds a small platform to plan against: the desired state in Git and the live state.</summary>
/// <remarks>The members for each kind are in a separate file, such as World.Topics.cs.</remarks>
internal sealed partial class World
{
    private readonly SortedDictionary<ResourceKey, DesiredResource> _desired = [];
    private Consent _consent = Consent.None;

    public static Commit Commit { get; } =
        new(
            ResourceKey.Of("GitSource", "gitopskafka", "platform"),
            "https://git.example.com/platform.git",
            "main",
            new string('a', 40),
            "Ada <ada@example.com>",
            "Ada <ada@example.com>",
            "Change the platform",
            DateTimeOffset.UnixEpoch,
            7
        );

    /// <summary>Builds a resource of any kind.</summary>
    /// <param name="spec">The fields of the spec, as a JSON fragment.</param>
    public static DesiredResource Manifest(string kind, string name, string spec, string @namespace = "streaming") =>
        Desired(
            $$"""
            {"apiVersion":"gitopskafka.io/v1alpha1","kind":"{{kind}}",
             "metadata":{"name":"{{name}}","namespace":"{{@namespace}}"},"spec":{ {{spec}} } }
            """
        );

    /// <summary>Reads a manifest. A cluster gets the open choice for each required field that it omits.</summary>
    public static DesiredResource Desired(string json)
    {
        var manifest = JsonNode.Parse(json)!;
        if ((string?)manifest["kind"] != OrdersCluster.Kind || manifest["spec"] is not { } spec)
            return AsWritten(json);
        OpenCluster.Complete(spec);
        return AsWritten(manifest.ToJsonString());
    }

    public static DesiredResource AsWritten(string json)
    {
        var element = JsonElement.Parse(json);
        return DesiredResource.FromManifest(
            KubeObject.Of(ResourceKinds.Get(element.GetProperty("kind").GetString()!).Type, element)
        );
    }

    public World HasInGit(params DesiredResource[] desired)
    {
        foreach (var resource in desired)
            _desired[resource.Key] = resource;
        return this;
    }

    /// <summary>Removes a resource from the desired state.</summary>
    public World RemoveFromGit(ResourceKey key)
    {
        _desired.Remove(key);
        return this;
    }

    public World ApprovesDeletionOf(params DesiredResource[] resources) => Approves("delete", resources);

    /// <summary>Adds approvals that the reconciler has seen arrive.</summary>
    public World Approves(string result, params DesiredResource[] resources)
    {
        var approval = new GrantedApproval($"{result} until 2099-01-01", "ada");
        foreach (var resource in resources)
            _consent = _consent with { Approvals = _consent.Approvals.SetItem(resource.Key, approval) };
        return this;
    }

    public Revision Revision => new(Commit, _desired.ToImmutableSortedDictionary(), [], []);

    public ObservedState Observed
    {
        get
        {
            var objects = Types.ToImmutableDictionary(
                type => type,
                type => _objects.Values.Where(live => live.Key.Type == type).ToImmutableDictionary(live => live.Key)
            );
            var observed = new ObservedState(objects) { Deleted = _deleted.ToImmutableDictionary(), Consent = _consent }
                .WithViews(_topics.ToImmutableDictionary())
                .WithViews(_users.ToImmutableDictionary())
                .WithViews(_connectors.ToImmutableDictionary());
            foreach (var record in _objects.Values.Where(live => live.Key.Type == ResourceType.KafkaOperations))
                observed = observed.With(record);
            if (_registry is not null)
                observed = observed.WithView(Registry().Key, _registry);
            if (_placement is not null)
                observed = observed.WithView(OrdersCluster, _placement);
            return _settings is null ? observed : observed.WithView(OrdersCluster, _settings);
        }
    }

    public Plan Plan(PlanPolicy? policy = null) => Planner.Plan(Revision, Observed, policy ?? PlanPolicy.Default);

    /// <summary>Plans the change for one resource.</summary>
    public Change PlanOf(DesiredResource desired) => Planner.PlanOne(desired, Commit, Observed)!;

    private static ObservedState Empty => new World().Observed;

    private static IEnumerable<ResourceType> Types =>
        [.. ResourceKinds.All.Select(kind => kind.Type), .. ClusterRenderer.ObservedTypes, ResourceType.StorageClasses];
}
