using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Karapace.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.RestProxies;

namespace GitOpsKafka.Core.Kinds.Karapace.Rules;

/// <summary>RP-140: a RestProxy or SchemaRegistry of a secured cluster is anonymous only if its manifest says so.</summary>
internal static class HttpAccessRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        HttpServiceRule.Deny(
            "RP-140",
            "A proxy or registry of a secured cluster declares its authentication",
            "Otherwise every pod could use its permissions in Kafka. A cluster counts as secured if it has an "
                + "authorizer, or if the pods log in with a userRef.",
            Check
        ),
    ];

    private static IEnumerable<Finding> Check(KarapaceIdentity service, RuleInput input)
    {
        var (resource, spec) = (service.Resource, service.Spec);
        var path = FieldPath.Spec.Field("authentication");
        if (spec.DeclaredAuthentication is { Type: HttpAuthenticationType.None, Users: not null })
            yield return Finding.Forbidden(path.Field("users"), "the type none checks no password; remove one of them");
        if (spec is not { DeclaredAuthentication: null, IsAnonymous: true } || !IsSecured(resource, spec, input))
            yield break;

        var secure =
            resource is RestProxy
                ? "`authentication: {type: kafka}` with tls and without userRef so that clients log in as KafkaUsers"
                : "`authentication: {type: basic, users: {secretKeyRef: {name: registry-users, key: users}}}` "
                    + "with tls to require passwords";
        // A live resource without the field stays valid only while it lends the same user to the same clients.
        yield return Finding
            .Required(
                path,
                $"write {secure}, or `authentication: {{type: none}}` to serve every client that can connect"
            )
            .WithHiddenValue($"{spec.UserRef?.Name} {spec.Expose?.Type}");
    }

    private static bool IsSecured(Resource resource, HttpService spec, RuleInput input) =>
        spec.UserRef is not null
        || input.Related.FindSiblingCluster(resource, spec.ClusterRef.Name) is { Spec.Authorization: not null };
}
