using GitOpsKafka.Core.Rules.KafkaSettings;

namespace GitOpsKafka.Core.Kinds.Undeclared;

/// <summary>
/// Names the fields of the objects in an inventory. Baselines store these names, so another spelling would be reported
/// as drift after an upgrade. Pure.
/// </summary>
internal static class InventoryFields
{
    /// <summary>The field that a topic, subject or connector has while it exists.</summary>
    public const string Existence = "";

    /// <summary>Stands for every field that an object does not list.</summary>
    public const string All = "*";

    public const string Partitions = "partitions";

    /// <summary>The value of a field that only exists or does not.</summary>
    public const string Present = "present";

    private const int FingerprintLength = 4;

    public static string Setting(string key) => $"config[{key}]";

    /// <summary>Returns the value of a setting, or a placeholder if it may be a secret.</summary>
    public static string ValueOf(string key, string value) =>
        SecretSettings.IsSecret(key) || LiteralSecrets.IsEmbeddedIn(value) ? "<redacted>" : value;

    /// <summary>
    /// Returns a value that changes with the configuration of a connector, any part of which may be a secret. Its 16
    /// bits are too few to confirm a guess.
    /// </summary>
    public static string Fingerprint(IReadOnlyDictionary<string, string> config)
    {
        var settings = config.Select(setting => $"{setting.Key}={ValueOf(setting.Key, setting.Value)}");
        return $"fingerprint {Planner.Hash(settings.Order(StringComparer.Ordinal))[..FingerprintLength]}";
    }

    /// <summary>Returns text such as <c>allow Read on topic orders</c>, which differs for different ACLs.</summary>
    public static string Acl(AclBinding acl)
    {
        var resource = acl.Resource;
        var pattern = resource.PatternType == AclPatternType.Prefixed ? "prefixed " : "";
        var host = acl.Host == AclBinding.Wildcard ? "" : $"from {acl.Host} ";
        return $"{Print.EnumValue(acl.Permission)} {acl.Operation} {host}on "
            + $"{pattern}{Print.EnumValue(resource.Type)} {resource.Name}";
    }

    public static string Acl(UnknownAcl acl) =>
        $"unknown ACL: operation {acl.Operation} on resource type {acl.ResourceType}, "
        + $"pattern type {acl.PatternType}, name {acl.ResourceName}";

    /// <summary>Returns the topic of an ACL with which a restore keeps clients out, or null for another ACL.</summary>
    public static string? FencedTopicOf(string user, string acl) =>
        user == AclBinding.Wildcard && acl.Split(' ') is ["deny", "Read" or "Write", "on", "topic", var topic]
            ? topic
            : null;

    /// <summary>
    /// Returns the limits that are set. A field also names the parts of the entity other than a user.
    /// </summary>
    public static IEnumerable<(string Field, string Value)> Quotas(QuotaEntity entity, QuotaLimits limits)
    {
        var qualifier =
            (entity.User is { Value: null } ? Qualifier("user", entity.User) : "")
            + Qualifier("clientId", entity.ClientId)
            + Qualifier("ip", entity.Ip);
        (string Name, IFormattable? Value)[] all =
        [
            ("producerByteRate", limits.ProducerByteRate),
            ("consumerByteRate", limits.ConsumerByteRate),
            ("requestPercentage", limits.RequestPercentage),
            ("controllerMutationRate", limits.ControllerMutationRate),
            ("connectionCreationRate", limits.ConnectionCreationRate),
        ];
        return all.Where(limit => limit.Value is not null)
            .Select(limit => (qualifier + limit.Name, limit.Value!.ToString(null, CultureInfo.InvariantCulture)));
    }

    /// <summary>Returns the change of a field in the form in which events show it.</summary>
    public static UndeclaredField ToChange(InventoryPart part, string name, string field, string? before, string? after)
    {
        if (part == InventoryPart.Acls)
        {
            var path = $"kafka.users[{name}].acls";
            return new UndeclaredField(path, before is null ? null : field, after is null ? null : field);
        }

        return new UndeclaredField(PathOf(part, name, field), before, after);
    }

    private static string PathOf(InventoryPart part, string name, string field)
    {
        var suffix = field == Existence ? "" : $".{field}";
        return part switch
        {
            InventoryPart.Topics => $"kafka.topics[{name}]{suffix}",
            InventoryPart.Quotas when name.Length == 0 => $"kafka.quotas[{field}]",
            InventoryPart.Quotas => $"kafka.users[{name}].quotas[{field}]",
            InventoryPart.Connectors => $"connect.connectors[{name}]{suffix}",
            InventoryPart.Subjects => $"registry.subjects[{name}]{suffix}",
            _ => $"kafka.users[{name}]{suffix}",
        };
    }

    private static string Qualifier(string type, QuotaName? name) =>
        name is null ? "" : $"{type}={name.Value ?? "<default>"} ";
}
