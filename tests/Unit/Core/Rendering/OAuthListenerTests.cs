using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Listeners;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Connect.Rendering;
using GitOpsKafka.Tests.Support.Rendering;
using GitOpsKafka.Tests.Support.Rules;
using k8s;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

public sealed class OAuthListenerTests
{
    private static readonly ListenerOAuth Settings = OAuthListenerCases.Settings;

    [Fact]
    public async Task Start_script_passes_the_JWKS_URL_and_the_claims_as_text()
    {
        var cluster = With(Settings with { Issuer = "@POD@\\$HOME", JwksUrl = "https://example.com/?a='$HOME'&b" });
        using var node = new StubContainer("orders-brokers-0", Clusters.Config(cluster, "orders-brokers-config"));

        Assert.Equal(0, await node.RunAsync());

        Assert.EndsWith(
            " -Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=https://example.com/?a='$HOME'&b",
            node.ServerOptions,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "listener.name.sso.sasl.oauthbearer.expected.issuer=\\u0040POD\\u0040\\\\$HOME\n",
            node.ServerProperties,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Brokers_mount_the_CA_at_the_path_in_the_JAAS_entry()
    {
        var cluster = With(
            Settings with
            {
                CaSecretRef = new SecretKeyRef { Name = "login-ca", Key = "root.pem" },
            }
        );

        var pod = Clusters.StatefulSet(cluster, "orders-brokers").Spec.Template.Spec;

        var volume = Assert.Single(pod.Volumes, volume => volume.Projected is not null);
        var secret = Assert.Single(volume.Projected.Sources).Secret;
        var mount = Assert.Single(pod.Containers[0].VolumeMounts, mount => mount.Name == volume.Name);
        Assert.Equal(("login-ca", "root.pem"), (secret.Name, secret.Items[0].Key));
        Assert.True(ReservedPodNames.IsVolume(volume.Name) && ReservedPodNames.IsPath(mount.MountPath));
        Assert.Contains(
            $"ssl.truststore.location=\"{mount.MountPath}/{secret.Items[0].Path}\";",
            Clusters.Config(cluster, "orders-brokers-config")["server.properties"],
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Adding_an_OAuth_listener_restarts_no_controller() =>
        Assert.Equal(
            KubernetesJson.Serialize(Clusters.StatefulSet(Clusters.Orders(), "orders-controllers")),
            KubernetesJson.Serialize(Clusters.StatefulSet(With(Settings), "orders-controllers"))
        );

    [Fact]
    public void Connect_does_not_choose_an_OAuth_listener()
    {
        var dependencies = new ConnectDependencies(With(Settings), null, null);
        var principal = UserCases.Checkout with { Spec = UserCases.Checkout.Spec with { Authentication = null } };

        Assert.Equal("plain", ConnectClientConfig.FindListener(dependencies)?.Spec.Name);
        Assert.Null(ConnectClientConfig.FindListener(dependencies with { User = principal }));
    }

    [Theory]
    [InlineData(" gitopskafka-node", true)]
    [InlineData(" gitopskafka-operator", true)]
    [InlineData("gitopskafka", false)]
    public void Isolated_names_are_reserved(string name, bool isReserved) =>
        Assert.Equal(isReserved, Principals.IsReserved(name));

    private static KafkaCluster With(ListenerOAuth settings) =>
        Clusters.Orders() with
        {
            Spec = Clusters.Orders().Spec with
            {
                Listeners = [OAuthListenerCases.ListenerWith(settings), Listener.Plain],
            },
        };
}
