using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Rules;
using GitOpsKafka.Core.Policies;

namespace GitOpsKafka.Core.Kinds.Topics.Templates;

/// <summary>The values that the author of a user has given. Immutable.</summary>
public sealed record UserTemplate(string Name)
{
    /// <summary>Null for the type that a listener of the cluster accepts, with a preference for passwords.</summary>
    public ListenerAuthenticationType? Authentication { get; init; }

    /// <summary>The role of the user; null for no ACLs.</summary>
    public AccessTemplate? Access { get; init; }

    /// <summary>Returns the manifest of a new user. It gets the highest quotas that the policies allow.</summary>
    public Draft<JsonObject> ToManifest(DraftTarget target)
    {
        var manifest = target.Begin(KafkaUser.KindName, Name, "userName");
        var spec = manifest["spec"]!.AsObject();
        spec["authentication"] = new JsonObject
        {
            ["type"] = Print.EnumValue(Authentication ?? DefaultTypeOf(target.Cluster)),
        };
        var user = ResourceJson.Read<KafkaUser>(JsonSerializer.SerializeToElement(manifest));

        var acls = Access?.ToAcls(user, target.Cluster);
        if (acls is not null)
            spec["acls"] = acls.Json;

        var notes = acls?.Notes ?? [];
        if (RequiredQuotasOf(user, target) is { Count: > 0 } quotas)
        {
            spec["quotas"] = quotas;
            notes = notes.Add("the quotas are the highest that the policies allow");
        }
        return new(manifest, notes);
    }

    private static ListenerAuthenticationType DefaultTypeOf(Resource? cluster)
    {
        var types = ((cluster as KafkaCluster)?.Spec.Listeners ?? [])
            .Select(listener => listener.Authentication?.Type)
            .ToList();
        return
            types.Contains(ListenerAuthenticationType.Mtls) && !types.Contains(ListenerAuthenticationType.ScramSha512)
            ? ListenerAuthenticationType.Mtls
            : ListenerAuthenticationType.ScramSha512;
    }

    /// <summary>
    /// Returns the lowest ceiling of each quota for which the cluster has no default that is low enough.
    /// </summary>
    private static JsonObject RequiredQuotasOf(KafkaUser user, DraftTarget target)
    {
        var ceilings =
            from policy in target.PoliciesFor(user)
            from finding in UserPolicyRules.CheckQuotas(user, policy)
            let name = ((FieldStep.Field)finding.Path.Steps[^1]).Name
            let value = JsonSerializer.SerializeToNode(policy.Users!.MaxQuotas, ResourceJson.Options)![name]!
            group value by name into values
            select KeyValuePair.Create(
                values.Key,
                values.MinBy(value => PolicyValues.ParseBytes(value.ToString()))?.DeepClone()
            );
        return new JsonObject(ceilings);
    }
}
