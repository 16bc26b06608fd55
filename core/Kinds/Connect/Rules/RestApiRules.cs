using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rules.Access;

namespace GitOpsKafka.Core.Kinds.Connect.Rules;

/// <summary>CN-30 and CN-31: who may call the REST API of the Connect workers.</summary>
internal static class RestApiRules
{
    public static IEnumerable<Rule> All { get; } =
    [
        Rule.State<KafkaConnect>(
            "CN-30",
            Severity.Deny,
            "Workers of a secured cluster declare who may call their REST API",
            "The API has no authentication, and runs connectors with the workers' credentials. A cluster counts as "
                + "secured if it has an authorizer, or if the workers log in to it.",
            CheckDeclared
        ),
        Rule.State<KafkaConnect>(
            "CN-31",
            Severity.Deny,
            "The networkPolicyPeers of the REST API are valid and have an effect",
            "The API server would reject the NetworkPolicy, or the list would suggest a restriction that does not exist.",
            (connect, _) => CheckPeers(connect.Spec.RestApi)
        ),
    ];

    private static FieldPath Path => FieldPath.Spec.Field("restApi");

    private static IEnumerable<Finding> CheckDeclared(KafkaConnect connect, RuleInput input)
    {
        if (connect.Spec.RestApi is null && IsSecured(connect, input))
            yield return Finding.Required(
                Path,
                "write `restApi: {protection: networkPolicy}` to admit only the workers and GitOpsKafka, "
                    + "or `restApi: {protection: none}` to let every pod run connectors with the workers' credentials"
            );
    }

    private static bool IsSecured(KafkaConnect connect, RuleInput input) =>
        connect.Spec is not { UserRef: null, Authentication: null }
        || (
            connect.Spec.ClusterRef is { } cluster
            && input.Related.FindSiblingCluster(connect, cluster.Name) is { Spec.Authorization: not null }
        );

    private static IEnumerable<Finding> CheckPeers(RestApiAccess? access)
    {
        var path = Path.Field("networkPolicyPeers");
        return access is { Protection: RestApiProtection.None, NetworkPolicyPeers.Count: > 0 }
            ? [Finding.Forbidden(path, "would not restrict any client; remove it, or set protection to networkPolicy")]
            : NetworkPolicyPeerRules.CheckAll(access?.NetworkPolicyPeers, path);
    }
}
