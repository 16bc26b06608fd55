using GitOpsKafka.Core.Kinds;
using GitOpsKafka.Core.Rules.KafkaSettings;
using GitOpsKafka.Core.Tenancy;

namespace GitOpsKafka.Core.Policies;

/// <summary>PO-01: validates <c>spec.policies</c> itself.</summary>
internal static class PolicyDefinitionRules
{
    public static Rule Rule { get; } =
        Rule.State<Resource>(
                "PO-01",
                Severity.Deny,
                "Policies have unique names, known tenants and keys, and valid patterns and limits",
                "A mistake in a policy would either reject every resource or enforce nothing.",
                (owner, _) => Check(owner)
            )
            .For(kind => kind is IPolicyOwnerKind);

    private static IEnumerable<Finding> Check(Resource owner)
    {
        var names = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (path, policy) in FieldPath.Spec.Field("policies").Items(AppliedPolicy.PoliciesOf(owner)))
        {
            if (!names.Add(policy.Name ?? ""))
                yield return Finding.Duplicate(path.Field("name"), Print.Value(policy.Name ?? ""));
            if (policy.Message is { } message && Settings.HasControlCharacter(message))
                yield return Finding.Invalid(path.Field("message"), Print.Value(message), "must be a single line");

            var findings = CheckTenants(policy, path, owner)
                .Concat(CheckTopics((policy as ClusterPolicy)?.Topics, path.Field("topics"), owner))
                .Concat(CheckUsers((policy as ClusterPolicy)?.Users, path.Field("users")));
            foreach (var finding in findings)
                yield return finding;
        }
    }

    private static IEnumerable<Finding> CheckTenants(Policy policy, FieldPath path, Resource owner)
    {
        if (policy.Tenants is not null && policy.Scope != PolicyScope.Tenant)
            return [Finding.Forbidden(path.Field("tenants"), "requires the scope Tenant")];

        var granted = TenantRules.TenantsOf(owner).SelectMany(entry => entry.Tenant.Namespaces ?? []);
        return from entry in (policy.Tenants ?? []).Index()
            where !granted.Contains(entry.Item, StringComparer.Ordinal)
            select Finding.NotFound(
                path.Field("tenants").Index(entry.Index),
                Print.Value(entry.Item ?? ""),
                "must be a namespace in spec.tenants"
            );
    }

    private static IEnumerable<Finding> CheckTopics(TopicPolicy? topics, FieldPath path, Resource owner) =>
        topics is null
            ? []
            :
            [
                .. CheckPattern(topics.NamePattern, path),
                .. CheckRange(topics.Partitions, "", path.Field("partitions"), isNumeric: true),
                .. CheckRange(topics.ReplicationFactor, "", path.Field("replicationFactor"), isNumeric: true),
                .. CheckBytes(topics.StorageBudget, path.Field("storageBudget")),
                .. topics.Config?.SelectMany(entry =>
                    CheckKey(entry.Key, entry.Value, path.Field("config").Key(entry.Key), owner)
                )
                    ?? [],
            ];

    private static IEnumerable<Finding> CheckUsers(UserPolicy? users, FieldPath path) =>
        [
            .. CheckPattern(users?.NamePattern, path),
            .. CheckBytes(users?.MaxQuotas?.ProducerByteRate, path.Field("maxQuotas").Field("producerByteRate")),
            .. CheckBytes(users?.MaxQuotas?.ConsumerByteRate, path.Field("maxQuotas").Field("consumerByteRate")),
        ];

    private static IEnumerable<Finding> CheckKey(string key, ValueRange? range, FieldPath path, Resource owner)
    {
        var definition = KafkaVersions
            .All.Select(version => SettingTable.Find(SettingScope.Topic, version, key))
            .LastOrDefault(found => found is not null);
        if (definition is not null)
        {
            var isNumeric = definition.Type is SettingType.Int or SettingType.Long or SettingType.Double;
            return CheckRange(range, key, path, isNumeric);
        }

        var nearest = SettingSuggestion.Nearest(SettingScope.Topic, KafkaVersions.Newest, key);
        var hint = nearest is null ? "" : $"; did you mean {nearest}?";
        var unknown = Finding.Invalid(path, Print.Value(key), $"is not a topic configuration of Apache Kafka{hint}");

        // The vendor of an external cluster may have further keys.
        return CheckRange(range, key, path, isNumeric: null)
            .Append(owner is IExternalServer ? unknown.AsWarning() : unknown);
    }

    /// <param name="isNumeric">Null if the type of the key is unknown.</param>
    private static IEnumerable<Finding> CheckRange(ValueRange? range, string key, FieldPath path, bool? isNumeric)
    {
        if (range is null)
            yield break;

        if (range is { Min: null, Max: null, Values: null })
            yield return Finding.Required(path, "set min, max or values");
        if (isNumeric == false && (range.Min ?? range.Max) is not null)
            yield return Finding.Forbidden(path, "is not a number, so it has no min or max; use values");

        var values = isNumeric == true ? range.Values ?? [] : [];
        var numbers = values
            .Select((value, index) => (Path: path.Field("values").Index(index), Value: (ConfigValue?)value))
            .Concat(isNumeric == false ? [] : [(path.Field("min"), range.Min), (path.Field("max"), range.Max)]);
        foreach (var (numberPath, value) in numbers)
        {
            if (value is not null && PolicyValues.Parse(key, value.Text) is null)
                yield return Finding.Invalid(
                    numberPath,
                    Print.Value(value.Text),
                    "must be a number; milliseconds and bytes can have a unit, such as 30d or 10Gi"
                );
        }

        if (PolicyValues.Parse(key, range.Min?.Text) > PolicyValues.Parse(key, range.Max?.Text))
            yield return Finding.Invalid(path.Field("min"), Print.Value(range.Min!.Text), "must not exceed max");
    }

    private static IEnumerable<Finding> CheckPattern(string? pattern, FieldPath parent)
    {
        if (pattern is not null && PolicyPatterns.FindProblem(pattern) is { } problem)
            yield return Finding.Invalid(parent.Field("namePattern"), Print.Value(pattern), problem);
    }

    private static IEnumerable<Finding> CheckBytes(ConfigValue? value, FieldPath path)
    {
        if (value is not null && PolicyValues.ParseBytes(value.Text) is null)
            yield return Finding.Invalid(path, Print.Value(value.Text), "must be a quantity such as 10Mi or 500Gi");
    }
}
