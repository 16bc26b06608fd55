using GitOpsKafka.Core.BackupProtocol;
using GitOpsKafka.Core.Identity;
using GitOpsKafka.Core.Kinds.Backups;
using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Core.Kinds.Connect;
using GitOpsKafka.Core.Kinds.Connect.Rules;
using GitOpsKafka.Core.Kinds.Connectors;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Mirrors;
using GitOpsKafka.Core.Kinds.Schemas;
using GitOpsKafka.Core.Kinds.Topics;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Rotations;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Kinds.Undeclared;

/// <summary>
/// The objects and fields on one server that resources declare or that GitOpsKafka creates for them, through any
/// resource that refers to that server. Immutable.
/// </summary>
public sealed class DeclaredObjects
{
    private readonly ResourceKey _server;
    private readonly LiveRelatedResources _related;

    /// <summary>The resources that refer to the server, including the scanned one.</summary>
    private readonly Dictionary<ResourceKey, Resource> _aliases;

    private readonly HashSet<(InventoryPart Part, string Name, string Field)> _fields = [];
    private readonly Dictionary<(InventoryPart Part, string Name), ResourceKey> _resources = [];
    private readonly List<KafkaRestoreSpec> _restores = [];
    private readonly List<KafkaMirror> _mirrors = [];

    /// <param name="observed">Must contain all kinds, and the server.</param>
    /// <param name="retired">Earlier versions of resources, which count in addition to the live ones.</param>
    public DeclaredObjects(ResourceKey server, ObservedState observed, IEnumerable<KubeObject> retired)
    {
        _server = server;
        _related = new LiveRelatedResources(observed);
        var live = ResourceKinds.All.SelectMany(kind => _related.InAllNamespaces(kind.Name)).ToList();
        var identity = Declarations.ServerOf(server, _related)!;
        // Anyone can name a cluster ID in their own namespace, so a resource counts only if it has reached the server.
        _aliases = live.Where(resource =>
                resource.Key == server
                || (resource is IServerResource { Identity: { IsUnreached: false } other } && identity.IsSameAs(other))
            )
            .ToDictionary(resource => resource.Key);
        foreach (var resource in live.Concat(retired.Select(LiveRelatedResources.Read).OfType<Resource>()))
            Add(resource);
    }

    /// <summary>
    /// Returns whether a field is declared. <see cref="InventoryFields.All"/> checks the whole object.
    /// </summary>
    internal bool Covers(InventoryPart part, string name, string field) =>
        _fields.Contains((part, name, InventoryFields.All))
        || _fields.Contains((part, name, field))
        || _restores.Exists(restore => IsRestored(restore, part, name, field))
        || (part == InventoryPart.Topics && _mirrors.Exists(mirror => IsMirrored(mirror, name, field)))
        || (part == InventoryPart.Acls && IsDrillFence(name, field));

    /// <summary>
    /// Returns the resource that declares a part of the object through the scanned resource, or null.
    /// </summary>
    internal ResourceKey? ResourceOf(InventoryPart part, string name) => _resources.GetValueOrDefault((part, name));

    private static bool IsRestored(KafkaRestoreSpec restore, InventoryPart part, string name, string field) =>
        part switch
        {
            InventoryPart.Topics => Selects(restore, name),
            InventoryPart.Acls => restore.Acls
                || (InventoryFields.FencedTopicOf(name, field) is { } topic && Selects(restore, topic)),
            InventoryPart.Quotas => restore.Quotas,
            _ => false,
        };

    private static bool Selects(KafkaRestoreSpec restore, string topic) =>
        TopicRename.SourcesOf(restore.Rename, topic).Any(restore.Topics.Matches);

    private static bool IsDrillFence(string user, string acl) =>
        InventoryFields.FencedTopicOf(user, acl)?.StartsWith(DrillSettings.TopicPrefix, StringComparison.Ordinal)
        == true;

    /// <summary>
    /// MirrorMaker creates topics and adds partitions, but it never changes their configuration later.
    /// </summary>
    private static bool IsMirrored(KafkaMirror mirror, string topic, string field)
    {
        if (field is not (InventoryFields.Existence or InventoryFields.Partitions))
            return false;
        var prefix = $"{mirror.SourceAlias}.";
        if (topic == $"{prefix}checkpoints.internal" || topic == $"mm2-offset-syncs.{prefix}internal")
            return true;

        return MirrorSelection.SourceNamesOf(mirror, topic).Any(mirror.Spec.Topics.Matches);
    }

    private void Add(Resource resource)
    {
        switch (resource)
        {
            case KafkaTopic topic when IsOnServer(topic):
                AddTopic(topic);
                break;
            case KafkaUser user when IsOnServer(user):
                AddUser(user);
                break;
            case Schema schema when IsOnServer(schema):
                Declare(InventoryPart.Subjects, schema.SubjectName, InventoryFields.All);
                break;
            case KafkaConnector connector when IsOnServer(connector):
                Declare(InventoryPart.Connectors, connector.ConnectorName, InventoryFields.All);
                break;
            case IClusterWithQuotas cluster when _aliases.ContainsKey(resource.Key):
                AddQuotas(cluster, isManaged: !ServerPolicy.Of(resource).IsReadOnly);
                break;
            case KafkaRestore { NeedsPod: true } restore when IsOnServer(restore):
                _restores.Add(restore.Spec);
                break;
            case KafkaConnect connect when UsesServer(connect):
                foreach (var topic in StorageTopic.Of(connect.Spec, connect.GroupId))
                    Declare(InventoryPart.Topics, topic.Name, InventoryFields.Existence);
                break;
            case KafkaMirror mirror when _aliases.ContainsKey(mirror.ConnectKey):
                foreach (var name in MirrorConnectors.NamesOf(mirror.Metadata.Name))
                    Declare(InventoryPart.Connectors, name, InventoryFields.All);
                break;
            case KafkaMirror mirror
                when _related.Find(mirror.ConnectKey) is KafkaConnect connect && UsesServer(connect):
                _mirrors.Add(mirror);
                break;
        }
    }

    /// <summary>A tenant must not be able to hide an object by declaring a name outside its grant.</summary>
    private bool IsOnServer(Resource resource) =>
        resource.TryParentKey() is { } parent && _aliases.ContainsKey(parent) && _related.MayBeEntitled(resource);

    /// <summary>
    /// Workers that connect by address reveal no cluster ID, so they count if they are in the namespace of the cluster
    /// resource. The address is no evidence, because a tenant could name it to hide the topics of other teams.
    /// </summary>
    private bool UsesServer(KafkaConnect connect)
    {
        var @namespace = connect.Metadata.Namespace;
        if (connect.Spec.ClusterRef is { } reference)
            return _aliases.ContainsKey(ResourceKey.Of(KafkaCluster.KindName, @namespace, reference.Name));

        return _aliases.Values.OfType<ExternalKafkaCluster>().Any(cluster => cluster.Metadata.Namespace == @namespace);
    }

    /// <summary>
    /// A topic of another cluster resource is left to that resource, which reports or reverts its changes.
    /// </summary>
    private void AddTopic(KafkaTopic topic)
    {
        var name = topic.TopicName;
        if (topic.ClusterKey != _server)
        {
            Declare(InventoryPart.Topics, name, InventoryFields.All);
            return;
        }

        _resources.TryAdd((InventoryPart.Topics, name), topic.Key);
        Declare(InventoryPart.Topics, name, InventoryFields.Existence);
        if (topic.Spec.Partitions is not null)
            Declare(InventoryPart.Topics, name, InventoryFields.Partitions);
        foreach (var key in topic.Spec.Config.Keys)
            Declare(InventoryPart.Topics, name, InventoryFields.Setting(key));
    }

    private void AddUser(KafkaUser user)
    {
        var isOwn = user.ClusterKey == _server;
        var quotas = InventoryFields.Quotas(new QuotaEntity(), UserPlanning.ToLimits(user.Spec.Quotas));
        string[] quotaFields = isOwn ? [.. quotas.Select(quota => quota.Field)] : [InventoryFields.All];
        foreach (var name in RotationNames.Managed(user, user.Status?.Credentials))
        {
            Declare(InventoryPart.Acls, name, InventoryFields.All);
            if (!isOwn || user.Spec.Authentication is not null || user.Status?.Secret is not null)
                Declare(InventoryPart.Passwords, name, InventoryFields.All);
            foreach (var field in quotaFields)
                Declare(InventoryPart.Quotas, name, field);
            _resources.TryAdd((InventoryPart.Passwords, name), user.Key);
            _resources.TryAdd((InventoryPart.Quotas, name), user.Key);
        }
    }

    /// <summary>Nothing else reports the changes of these quotas in the mode Observe.</summary>
    private void AddQuotas(IClusterWithQuotas cluster, bool isManaged)
    {
        foreach (var quota in isManaged ? cluster.Quotas ?? [] : [])
        {
            var entity = quota.ToEntity();
            foreach (var (field, _) in InventoryFields.Quotas(entity, quota.ToLimits()))
                Declare(InventoryPart.Quotas, entity.User?.Value ?? "", field);
        }
    }

    private void Declare(InventoryPart part, string name, string field) => _fields.Add((part, name, field));
}
