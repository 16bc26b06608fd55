using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Connect.Rendering;
using GitOpsKafka.Core.Kinds.Karapace.Rendering;
using GitOpsKafka.Core.Kinds.Users;
using GitOpsKafka.Core.Kinds.Users.Logins;
using GitOpsKafka.Tests.Support.Rendering;
using GitOpsKafka.Tests.Support.Rules;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

/// <summary>Tests the pods that connect as a user with graceful rotation.</summary>
public sealed class RotatingUserTests
{
    private static readonly KafkaUser Plain = Connects.WithUser.User! with
    {
        Status = new KafkaUserStatus { Secret = "connect", UserName = "connect" },
    };

    [Fact]
    public void Connect_restarts_when_the_name_changes_but_not_when_graceful_rotation_is_enabled()
    {
        Assert.Equal(ConnectHash(Plain), ConnectHash(Rotating("connect")));
        Assert.NotEqual(ConnectHash(Rotating("connect")), ConnectHash(Rotating("connect_alt")));
    }

    [Fact]
    public void Karapace_reads_the_name_from_the_Secret_until_the_user_is_back_under_its_own_name()
    {
        var pods = KarapacePodsOf(Rotating("connect"));

        Assert.Contains("""[{"key":"password","path":"password"},{"key":"username","path":"username"}]""", pods);
        Assert.Contains(
            "KARAPACE_SASL_PLAIN_USERNAME\"] = read(\"username\")\nserver = ",
            KarapaceStartScript.TextWithUserName
        );
        Assert.Equal(pods, KarapacePodsOf(Rotating("connect_alt")));
        Assert.Equal(pods, KarapacePodsOf(Rotating("connect_alt") with { Spec = Plain.Spec }));
        Assert.DoesNotContain("\"key\":\"username\"", KarapacePodsOf(Plain));
    }

    [Fact]
    public void Connect_restarts_only_when_the_Secret_gets_a_new_address_for_its_listener()
    {
        var before = HashAfterWrite("kafka:9094", "kafka:9100");

        Assert.Equal(before, HashAfterWrite("kafka:9094", "kafka:9101"));
        Assert.NotEqual(before, HashAfterWrite("kafka:9095", "kafka:9100"));
    }

    [Fact]
    public void Connect_does_not_restart_when_its_user_first_reports_the_address_of_the_cluster()
    {
        var name = ConnectClientConfig.FindListener(Connects.WithUser)!.Spec.Name;
        var status = new KafkaClusterStatus { Listeners = [new() { Name = name, BootstrapServers = "kafka:9094" }] };
        var unreported = Connects.WithUser with { Cluster = Connects.WithUser.Cluster! with { Status = status } };

        Assert.Equal(
            ConnectFiles.ConfigHash(new ConnectIdentity(Connects.Full, "uid", unreported with { User = Plain })),
            HashAfterWrite("kafka:9094", "kafka:9100")
        );
    }

    private static string HashAfterWrite(string own, string other)
    {
        var view = ConnectClientConfig.FindListener(Connects.WithUser)!;
        var listener = new ClientListener(view.Spec.Name, Plain.Spec.Authentication!.Type, view.Protocol, own);
        var access = new ClientAccess([listener, listener with { Name = "other", Bootstrap = other }], "", null);
        var credential = CredentialInfo.Of(Plain, new UserCredential.WithPassword(Password.Create()), access, null);
        return ConnectHash(Plain with { Status = Plain.Status! with { Endpoints = credential.Endpoints } });
    }

    private static KafkaUser Rotating(string activeName) =>
        Plain with
        {
            Spec = Plain.Spec with { Authentication = Plain.Spec.Authentication! with { Rotation = new() } },
            Status = Plain.Status! with { Credentials = new CredentialsStatus { ActiveUserName = activeName } },
        };

    private static string ConnectHash(KafkaUser user) =>
        ConnectFiles.ConfigHash(new ConnectIdentity(Connects.Full, "uid", Connects.WithUser with { User = user }));

    private static string KarapacePodsOf(KafkaUser user)
    {
        var identity = KarapaceIdentity.Of(RegistrySamples.Shop)!;
        var related = new KarapaceRelatedResources(Connects.WithUser.Cluster!, user);
        return KarapacePods.StatefulSet(identity, related, related.ListenerFor(identity)!).ToNode().ToJsonString();
    }
}
