using GitOpsKafka.Contracts;
using GitOpsKafka.Platform.Kinds.Connect.Rendering;
using GitOpsKafka.Platform.Kinds.Karapace.Rendering;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Platform.Kinds.Users.Rendering;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Tests.Support.Rendering;
using GitOpsKafka.Tests.Support.Rules;

namespace GitOpsKafka.Tests.Unit.Platform.Rendering;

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
        var name = ConnectClientConfig.FindListener(Connects.WithUser)!.Spec.Name;
        KubeObject? secret = null;

        Assert.Equal(ConnectHash(Plain), HashAfterWrite("kafka:9094", "kafka:9100"));
        Assert.Equal(ConnectHash(Plain), HashAfterWrite("kafka:9094", "kafka:9101"));
        var moved = HashAfterWrite("kafka:9095", "kafka:9101");
        Assert.NotEqual(ConnectHash(Plain), moved);
        Assert.Equal(moved, HashAfterWrite("kafka:9095", "kafka:9101"));
        Assert.NotEqual(moved, HashAfterWrite("kafka:9094", "kafka:9101"));

        string HashAfterWrite(string own, string other)
        {
            var listener = new ClientListener(name, Plain.Spec.Authentication!.Type, "SASL_PLAINTEXT", own);
            var access = new ClientAccess([listener, listener with { Name = "other", Bootstrap = other }], "", null);
            var password = new UserCredential.WithPassword(Password.Create());
            var rendered = UserSecrets.Render(Plain, "uid", password, access, null, null);
            secret = ListenerRevisions.AddTo(rendered, secret, access);
            var status = Plain.Status! with { ListenerRevisions = ListenerRevisions.Of(secret) };
            return ConnectHash(Plain with { Status = status });
        }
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
