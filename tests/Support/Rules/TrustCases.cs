using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Users;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;
using static GitOpsKafka.Tests.Support.Rules.UserCases;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class TrustCases
{
    private const string Annotation = "metadata.annotations[gitopskafka.io/cluster-ca-secret]";
    private const string Remedy = "whose certificates the internal ports would accept; provide a separate CA";
    private const string Reserved = "is reserved for a node of the cluster; choose another name";

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "KC-183",
            Create(WithCas("company", "company")),
            $"{Annotation}: Forbidden: is also the clients CA, {Remedy}",
            Create(WithCas("nodes", "users"))
        ),
        Denies(
            "KC-183",
            Create(WithCas("nodes", "users"), WithCas("nodes", "users", "staging")),
            $"{Annotation}: Forbidden: is also a CA of cluster \"staging\", {Remedy}",
            Create(WithCas("nodes", "users"), WithCas("other", "users", "staging"))
        ),
        Denies(
            "KC-183",
            Create(WithCas("other", "nodes"), WithCas("nodes", "users", "staging")),
            "metadata.annotations[gitopskafka.io/clients-ca-secret]: Forbidden: is the cluster CA of cluster "
                + "\"staging\", whose internal ports would accept its certificates; provide a separate CA",
            Create(WithCas("other", "users"), WithCas("nodes", "users", "staging"))
        ),
        WarnsOfName("prod-brokers-0", "prod-brokers-monitor"),
        WarnsOfName("prod-controllers-7", "staging-controllers-7"),
        WarnsOfName("prod-brokers-very-fast-12", "prod-12"),
        Warns(
            "KU-102",
            Create(Named("prod-brokers-0"), SecuredCluster),
            $"spec.userName: Forbidden: \"prod-brokers-0\" {Reserved}",
            Create(Checkout, SecuredCluster)
        ),
    ];

    private static RuleCase WarnsOfName(string reserved, string allowed) =>
        Warns(
            "KU-102",
            Create(Named(reserved), WithCas("nodes", "users")),
            $"spec.userName: Forbidden: \"{reserved}\" {Reserved}",
            Create(Named(allowed), WithCas("nodes", "users"))
        );

    private static KafkaUser Named(string name) => Checkout with { Spec = Checkout.Spec with { UserName = name } };

    private static KafkaCluster WithCas(string cluster, string clients, string name = "prod") =>
        SecuredCluster with
        {
            Metadata = SecuredCluster.Metadata with
            {
                Name = name,
                Annotations = new Dictionary<string, string>
                {
                    ["gitopskafka.io/cluster-ca-secret"] = cluster,
                    ["gitopskafka.io/clients-ca-secret"] = clients,
                },
            },
        };
}
