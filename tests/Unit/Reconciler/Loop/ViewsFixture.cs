using GitOpsKafka.Clients.Observers;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Karapace.Registries;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Reconciler.Loop;
using GitOpsKafka.Tests.Unit.Core.Planning;
using Microsoft.Extensions.Logging;
using Snapshot = System.Collections.Immutable.ImmutableDictionary<
    GitOpsKafka.Core.Objects.ObjectKey,
    GitOpsKafka.Core.Objects.KubeObject
>;

namespace GitOpsKafka.Tests.Unit.Reconciler.Loop;

/// <summary>
/// Drives <see cref="ServerViews"/> with the built-in observers. Each method first replaces the live resources that it
/// is given.
/// </summary>
internal sealed class ViewsFixture(IKafkaAdminProvider kafka, ILogger<ServerViews> logger, TimeProvider? time = null)
{
    private ObservedState _live = new(new World().Observed.Objects);

    public ServerViews Views { get; } =
        new(ObserverServices.CreateObservers(kafka, new NoConnects()), time ?? TimeProvider.System, logger);

    public Task RefreshAsync(Snapshot clusters, Snapshot topics, Snapshot users)
    {
        Replace(ResourceKinds.Clusters, clusters);
        Replace(ResourceKinds.Topics, topics);
        return Views.RefreshAsync(Replace(ResourceKinds.Users, users), CancellationToken.None);
    }

    public Task RefreshRegistriesAsync(Snapshot registries, Snapshot schemas)
    {
        Replace(ResourceKinds.Registries, registries);
        return Views.RefreshAsync(Replace(ResourceKinds.Schemas, schemas), CancellationToken.None);
    }

    public ImmutableDictionary<ResourceKey, ImmutableSortedDictionary<string, TopicView>> Topics(Snapshot live) =>
        Views.Observe(Replace(ResourceKinds.Topics, live)).Topics;

    public ImmutableDictionary<ResourceKey, ImmutableSortedDictionary<string, UserView>> Users(Snapshot live) =>
        Views.Observe(Replace(ResourceKinds.Users, live)).Users;

    public ImmutableDictionary<ResourceKey, ClusterSettingsView> Settings(Snapshot live) =>
        Views.Observe(Replace(ResourceKinds.Clusters, live)).Settings;

    public ImmutableDictionary<ResourceKey, RegistryView> Registries(Snapshot live) =>
        Views.Observe(Replace(ResourceKinds.Schemas, live)).Registries;

    private ObservedState Replace(ResourceType type, Snapshot objects) =>
        _live = _live with { Objects = _live.Objects.SetItem(type, objects) };

    /// <summary>For tests that have no KafkaConnect.</summary>
    private sealed class NoConnects : IConnectApiProvider
    {
        public IConnectApi For(ResourceKey connect) => throw new InvalidOperationException($"{connect} was queried");
    }
}
