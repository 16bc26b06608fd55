using System.Collections.Frozen;
using GitOpsKafka.Core.Kinds.Clusters.Quotas;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Users;

namespace GitOpsKafka.Cli.Import.Live;

/// <summary>
/// Converts the ACLs and quotas of each principal to a KafkaUser. The manifests have no <c>authentication</c>, so a
/// worker never changes a credential. Not thread-safe.
/// </summary>
internal sealed class UserImporter(ImportScope scope, KafkaProvider provider, ImportResult result)
{
    public void Add(UserListing listing)
    {
        var users = listing.Users.Where(user => Includes(user.Key)).Select(WithoutAmbiguousQuotas).ToList();
        ReportUnreadable(listing);
        if (listing is { AclsFailure: null, QuotasFailure: null })
            result.Listings.Add(ListingOf(listing));
        foreach (var acl in listing.UnknownAcls.Where(acl => Includes(acl.User)))
        {
            Omit(
                acl.User,
                $"ACL on \"{acl.ResourceName}\"",
                $"a manifest cannot specify resource type {acl.ResourceType} with pattern type {acl.PatternType} and "
                    + $"operation {acl.Operation}; the ACL stays in effect"
            );
        }

        string[] unknown = listing.QuotasFailure is null ? [] : ["quotas"];
        var byAccess = users.ToLookup(user => HasAccess(user.Value));
        var names = ResourceNames.Assign(byAccess[true].Select(user => user.Key));
        foreach (var (user, view) in byAccess[true])
        {
            if (ExplainOmission(user, listing) is { } reason)
                Omit(user, null, reason);
            else
                result.Manifests.Add(Convert(user, view, names[user]) with { UnknownFields = unknown });
        }

        var others = byAccess[false].Where(user => user.Value.Iterations is not null).Select(user => user.Key).ToList();
        if (others.Count > 0 && listing.AclsFailure is null)
            result.Notes.Add(
                $"These users have only a password, so they need no manifest: {string.Join(", ", others)}."
            );
    }

    /// <summary>Adds the quotas that do not belong to one user to the manifest of the cluster.</summary>
    public void AddOtherQuotas(IReadOnlyDictionary<QuotaEntity, QuotaLimits> quotas)
    {
        var declared = new List<ClientQuota>();
        foreach (var (entity, limits) in quotas.OrderBy(quota => quota.Key.Describe(), StringComparer.Ordinal))
        {
            if (entity is { User.Value: not null, ClientId: null } || !Includes(entity))
                continue;
            var quota = ClientQuota.Of(entity, limits);
            if (ExplainOmission(entity, quota, declared.Count) is { } reason)
                result.Omissions.Add(
                    new Omission($"quota of {entity.Describe()}", null, $"{reason}; {limits} stays in effect")
                );
            else
                declared.Add(quota);
        }

        var index = result.Manifests.FindIndex(manifest => manifest.Kind == ExternalKafkaCluster.KindName);
        var cluster = result.Manifests[index];
        if (declared.Count > 0)
            cluster.Spec["quotas"] = JsonSerializer.SerializeToNode(declared, ResourceJson.Options);
        var omitted = quotas.Keys.Except(declared.Select(quota => quota.ToEntity())).ToHashSet();
        result.Manifests[index] = cluster with
        {
            CoversQuota = entity => Includes(entity) && !omitted.Contains(entity),
        };
    }

    private string? ExplainOmission(QuotaEntity entity, ClientQuota quota, int count)
    {
        if (provider == KafkaProvider.ConfluentCloud)
            return $"{provider} manages quotas with its own API";
        if (provider == KafkaProvider.Redpanda)
            return $"{provider} rejects the requests with which GitOpsKafka sets quotas";
        if (quota.ToEntity() != entity || quota.User is "" || quota.ClientId is "")
            return "a manifest cannot specify this name";
        return count == ClientQuota.MaxCount
            ? $"a cluster can declare {count} quotas"
            : ClientQuotaChecks.FindProblem(quota);
    }

    /// <summary>A manifest without ACLs and quotas matches a cluster that has none for its principal.</summary>
    private ServerListing ListingOf(UserListing listing) =>
        scope.ListingOf<KafkaUser>(
            ExternalKafkaCluster.KindName,
            ObjectType.User,
            listing.Users.Where(user => HasAccess(user.Value)).Select(user => user.Key),
            user => user.Spec is { Acls: null or [], Quotas: null } ? null : user.UserName
        );

    private static bool HasAccess(UserView user) => !user.Acls.IsEmpty || user.Quotas != QuotaLimits.None;

    private bool Includes(string user) => scope.Filter.Includes(ObjectType.User, user, KafkaPrincipal.Of(user));

    private bool Includes(QuotaEntity entity) =>
        Includes(entity.User?.Value ?? entity.ClientId?.Value ?? entity.Ip?.Value ?? "<default>");

    /// <summary>The quota of a user with a name such as <c>(a:b)</c> is listed under the principal <c>a:b</c>.</summary>
    private KeyValuePair<string, UserView> WithoutAmbiguousQuotas(KeyValuePair<string, UserView> entry)
    {
        var (user, view) = entry;
        if (view.Quotas == QuotaLimits.None || KafkaPrincipal.Of(user) == $"User:{user}")
            return entry;
        result.Omissions.Add(
            new Omission(
                $"quota of user \"{user}\"",
                null,
                "its name has the form of a principal; the quota stays in effect"
            )
        );
        return new(user, view with { Quotas = QuotaLimits.None });
    }

    private void ReportUnreadable(UserListing listing)
    {
        if (listing.AclsFailure is { } acls)
        {
            result.Omissions.Add(
                new Omission("all ACLs", null, $"{acls.Message.TrimEnd('.')}; grant Describe on the cluster")
            );
        }

        if (listing.QuotasFailure is { } quotas)
        {
            result.Omissions.Add(
                new Omission("all quotas", null, $"{quotas.Message.TrimEnd('.')}; grant DescribeConfigs on the cluster")
            );
        }
    }

    private string? ExplainOmission(string user, UserListing listing) =>
        provider switch
        {
            _ when listing.AclsFailure is not null => "its ACLs are unknown, and a manifest must list all of them",
            KafkaProvider.AmazonMSKServerless => $"{provider} controls access only with IAM",
            KafkaProvider.ConfluentCloud when user.All(char.IsAsciiDigit) =>
                "a numeric ID is an alias, and the account is imported with its resource ID, such as sa-1a2b3c",
            _ => null,
        };

    private ImportedManifest Convert(string user, UserView view, string name)
    {
        var spec = new JsonObject
        {
            ["clusterRef"] = scope.ReferenceTo(ExternalKafkaCluster.KindName),
            ["principal"] = KafkaPrincipal.Of(user),
            ["acls"] = ConvertAcls(view.Acls),
            ["quotas"] = ConvertQuotas(user, view.Quotas),
        };
        return new ImportedManifest(KafkaUser.KindName, scope.Namespace, name, spec)
        {
            Comments = user == AclBinding.Wildcard ? ["These ACLs apply to every user."] : [],
        };
    }

    /// <summary>Returns one entry for each resource, permission and host, in a deterministic order.</summary>
    private static JsonArray ConvertAcls(IEnumerable<AclBinding> acls) =>
        [
            .. acls.GroupBy(acl => (acl.Resource, acl.Permission, acl.Host), acl => acl.Operation)
                .OrderBy(entry => entry.Key.Resource.Type)
                .ThenBy(entry => entry.Key.Resource.Name, StringComparer.Ordinal)
                .ThenBy(entry => (entry.Key.Resource.PatternType, entry.Key.Permission))
                .ThenBy(entry => entry.Key.Host, StringComparer.Ordinal)
                .Select(entry => ConvertAcl(entry.Key.Resource, entry.Key.Permission, entry.Key.Host, entry)),
        ];

    private static JsonObject ConvertAcl(
        AclResource resource,
        AclPermission permission,
        string host,
        IEnumerable<AclOperation> operations
    ) =>
        new JsonObject
        {
            ["resource"] = new JsonObject
            {
                ["type"] = EnumNames<AclResourceType>.Of[resource.Type],
                ["name"] = resource is { Type: AclResourceType.Cluster, Name: AclBinding.ClusterName }
                    ? null
                    : resource.Name,
                ["patternType"] = EnumNames<AclPatternType>.Of[resource.PatternType],
            },
            ["operations"] = new JsonArray([.. operations.Order().Select(name => EnumNames<AclOperation>.Of[name])]),
            ["permission"] = EnumNames<AclPermission>.Of[permission],
            ["host"] = host,
        };

    private JsonObject? ConvertQuotas(string user, QuotaLimits limits)
    {
        if (limits == QuotaLimits.None)
            return null;
        if (provider == KafkaProvider.ConfluentCloud)
        {
            Omit(user, "quotas", $"{provider} manages quotas with its own API");
            return null;
        }

        var quotas = new JsonObject();
        AddQuota("producerByteRate", limits.ProducerByteRate, double.MaxValue, ToQuantity(limits.ProducerByteRate));
        AddQuota("consumerByteRate", limits.ConsumerByteRate, double.MaxValue, ToQuantity(limits.ConsumerByteRate));
        AddQuota("requestPercentage", limits.RequestPercentage, UserQuotas.MaxRate, limits.RequestPercentage);
        AddQuota(
            "controllerMutationRate",
            limits.ControllerMutationRate,
            UserQuotas.MaxRate,
            limits.ControllerMutationRate
        );
        return quotas.Count > 0 ? quotas : null;

        void AddQuota(string field, double? value, double max, JsonNode? json)
        {
            if (value >= 0 && value <= max)
                quotas[field] = json;
            else if (value is not null)
                Omit(user, field, $"a manifest cannot specify {value}; the quota stays in effect");
        }
    }

    private static string? ToQuantity(long? bytes) => bytes is >= 0 and { } rate ? Print.Bytes(rate) : null;

    private void Omit(string user, string? field, string reason) =>
        result.Omissions.Add(new Omission($"principal \"{KafkaPrincipal.Of(user)}\"", field, reason));

    /// <summary>Caches the spellings in manifests, because a cluster can have many thousands of ACLs.</summary>
    private static class EnumNames<T>
        where T : struct, Enum
    {
        public static FrozenDictionary<T, string> Of { get; } =
            Enum.GetValues<T>().ToFrozenDictionary(value => value, Print.EnumValue);
    }
}
