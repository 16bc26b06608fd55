using Fields = System.Collections.Generic.Dictionary<string, string?>;

namespace GitOpsKafka.Core.Kinds.Undeclared;

/// <summary>
/// Collects what one scan has read from a server, as objects with text fields. A part that was not added is unknown.
/// It contains no secret values. Not thread-safe.
/// </summary>
public sealed class Inventory
{
    /// <summary>A reassignment sets these keys and removes them again, whichever tool has started it.</summary>
    private static readonly string[] ThrottleKeys =
    [
        "leader.replication.throttled.replicas",
        "follower.replication.throttled.replicas",
    ];

    /// <summary>
    /// The fields of each object by its name. An object that cannot be read has <see cref="InventoryFields.All"/>.
    /// </summary>
    internal Dictionary<InventoryPart, Dictionary<string, Fields>> Parts { get; } = [];

    public Inventory AddTopics(TopicListing listing)
    {
        var topics = Parts[InventoryPart.Topics] = [];
        foreach (var topic in listing.Topics.Values)
        {
            var fields = topics[topic.Name] = Existing();
            fields[InventoryFields.Partitions] = topic.Partitions.Length.ToString(CultureInfo.InvariantCulture);
            foreach (var (key, value) in topic.Config.Where(setting => !ThrottleKeys.Contains(setting.Key)))
                fields[InventoryFields.Setting(key)] = InventoryFields.ValueOf(key, value);
        }

        foreach (var name in listing.UnreadableNames)
        {
            topics[name] = Existing();
            topics[name][InventoryFields.All] = null;
        }

        return this;
    }

    /// <summary>Adds the ACLs and the passwords, as far as the listing has them.</summary>
    public Inventory AddUsers(UserListing listing)
    {
        if (listing.AreAclsKnown)
        {
            var known =
                from user in listing.Users
                from acl in user.Value.Acls
                select (user.Key, InventoryFields.Acl(acl), InventoryFields.Present);
            var unknown = listing.UnknownAcls.Select(acl =>
                (acl.User, InventoryFields.Acl(acl), InventoryFields.Present)
            );
            Add(InventoryPart.Acls, known.Concat(unknown));
        }

        if (listing.ArePasswordsKnown)
        {
            Add(
                InventoryPart.Passwords,
                from user in listing.Users
                where user.Value.Iterations is not null
                select (user.Key, "scram.iterations", $"{user.Value.Iterations}")
            );
        }

        return this;
    }

    public Inventory AddQuotas(IReadOnlyDictionary<QuotaEntity, QuotaLimits> quotas) =>
        Add(
            InventoryPart.Quotas,
            from quota in quotas
            from limit in InventoryFields.Quotas(quota.Key, quota.Value)
            select (quota.Key.User?.Value ?? "", limit.Field, limit.Value)
        );

    public Inventory AddConnectors(IReadOnlyDictionary<string, ConnectorView> connectors)
    {
        var all = Parts[InventoryPart.Connectors] = [];
        foreach (var (name, connector) in connectors)
        {
            var fields = all[name] = Existing();
            fields["config"] = InventoryFields.Fingerprint(connector.Config);
            if (connector.Config.TryGetValue("connector.class", out var type))
                fields["class"] = type;
        }

        return this;
    }

    public Inventory AddSubjects(IEnumerable<string> subjects) =>
        Add(
            InventoryPart.Subjects,
            subjects.Select(name => (name, InventoryFields.Existence, InventoryFields.Present))
        );

    private static Fields Existing() => new() { [InventoryFields.Existence] = InventoryFields.Present };

    private Inventory Add(InventoryPart part, IEnumerable<(string Name, string Field, string Value)> values)
    {
        var objects = Parts[part] = [];
        foreach (var (name, field, value) in values)
        {
            if (!objects.TryGetValue(name, out var fields))
                objects[name] = fields = [];
            fields[field] = value;
        }

        return this;
    }
}
