using GitOpsKafka.Platform.Kinds.Connect.Rendering;
using GitOpsKafka.Platform.Kinds.Karapace.Rendering;
using GitOpsKafka.Platform.Kinds.Users;
using GitOpsKafka.Tests.Unit.Platform.Rules;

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
