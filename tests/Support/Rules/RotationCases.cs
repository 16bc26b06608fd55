using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.ExternalClusters;
using GitOpsKafka.Core.Kinds.Users;
using static GitOpsKafka.Tests.Support.Rules.RuleCase;
using static GitOpsKafka.Tests.Support.Rules.Samples;
using static GitOpsKafka.Tests.Support.Rules.UserCases;

namespace GitOpsKafka.Tests.Support.Rules;

internal static class RotationCases
{
    private const ListenerAuthenticationType Scram = ListenerAuthenticationType.ScramSha512;

    public static IEnumerable<RuleCase> All { get; } =
    [
        Denies(
            "KU-40",
            Create(Named("billing", "checkout_alt"), Rotating(Checkout)),
            "spec.userName: Duplicate value: \"User:checkout_alt\": reserved for the credential rotation of "
                + "KafkaUser streaming/checkout; choose another name",
            Create(Named("billing", "checkout_alt"), Checkout)
        ),
        Denies(
            "KU-40",
            Create(Rotating(Checkout), Named("billing", "checkout_20270101")),
            "spec.authentication.rotation: Forbidden: needs the name \"checkout_20270101\", which "
                + "KafkaUser streaming/billing manages; rename one of the users",
            Create(Rotating(Checkout), Named("billing", "checkout_2027"))
        ),
        Denies(
            "KU-41",
            Create(Rotating(Named("checkout", new string('a', 56)))),
            "spec.authentication.rotation: Forbidden: requires a user name of at most 55 characters for type mtls, "
                + "because each rotation appends a suffix to the common name",
            Create(Rotating(Named("checkout", new string('a', 55))))
        ),
        Denies(
            "KU-41",
            Create(Rotating(OnExternalCluster(Checkout), Scram)),
            "spec.authentication.rotation: Forbidden: applies only to users of a KafkaCluster; remove it",
            Create(Rotating(Checkout, Scram))
        ),
        Denies(
            "KU-41",
            Create(Rotating(Checkout), WithSuperUsers(ListenerAuthenticationType.Mtls, "checkout")),
            "spec.authentication.rotation: Forbidden: cannot be used for a super user of type mtls, because each "
                + "certificate has a new name; grant the user ACLs instead",
            Create(Rotating(Checkout), SecuredCluster)
        ),
        Denies(
            "KU-41",
            Create(Rotating(Checkout, Scram), WithSuperUsers(Scram, "checkout")),
            "spec.authentication.rotation: Forbidden: requires that the cluster's spec.authorization.superUsers "
                + "lists both \"checkout\" and \"checkout_alt\", or neither",
            Create(Rotating(Checkout, Scram), WithSuperUsers(Scram, "checkout", "checkout_alt"))
        ),
        Warns(
            "KU-42",
            Create(
                Rotating(Checkout with { Spec = Checkout.Spec with { Acls = [] } }),
                SecuredCluster with
                {
                    Spec = SecuredCluster.Spec with { Authorization = null },
                }
            ),
            "spec.authentication.rotation: cannot revoke the previous certificate, because cluster \"prod\" has no "
                + "authorizer; set its spec.authorization.type to simple",
            Create(Rotating(Checkout), SecuredCluster)
        ),
        Denies(
            "TN-02",
            Create(Rotating(TenantSamples.Web), Shared("shop-web_alt")),
            "metadata.name: Invalid value: \"shop-web\": would rotate to a name that is reserved in this cluster; "
                + "choose another name, or remove spec.authentication.rotation",
            Create(TenantSamples.Web, Shared("shop-web_alt"))
        ),
    ];

    private static KafkaUser Rotating(
        KafkaUser user,
        ListenerAuthenticationType type = ListenerAuthenticationType.Mtls
    ) =>
        user with
        {
            Spec = user.Spec with
            {
                Authentication = new UserAuthentication { Type = type, Rotation = new() },
            },
        };

    private static KafkaUser Named(string name, string userName) =>
        Checkout with
        {
            Metadata = Checkout.Metadata with { Name = name },
            Spec = Checkout.Spec with { UserName = userName },
        };

    private static KafkaUser OnExternalCluster(KafkaUser user) =>
        user with
        {
            Spec = user.Spec with
            {
                ClusterRef = new ClusterRef { Kind = ExternalKafkaCluster.KindName, Name = "legacy" },
            },
        };

    private static KafkaCluster WithSuperUsers(ListenerAuthenticationType type, params string[] names) =>
        SecuredCluster with
        {
            Spec = SecuredCluster.Spec with
            {
                Authorization = new Authorization { SuperUsers = names },
                Listeners = [SecuredCluster.Spec.Listeners[0] with { Authentication = new() { Type = type } }],
            },
        };

    private static KafkaCluster Shared(string superUser) =>
        TenantSamples.SharedCluster with
        {
            Spec = TenantSamples.SharedCluster.Spec with
            {
                Authorization = new Authorization { SuperUsers = [superUser] },
            },
        };
}
