using System.CommandLine;
using k8s;
using k8s.KubeConfigModels;
using LibGit2Sharp;
using YamlDotNet.Core;

namespace GitOpsKafka.Tests.Unit.Clients;

/// <summary>Checks the reasons of decisions 0071 and 0082. After a failure, the library may now serve.</summary>
public sealed class LibraryLimitTests
{
    [Fact]
    public void KubernetesClient_splits_the_argument_of_a_plugin_at_spaces()
    {
        var plugin = new ExternalExecution { Command = "login", Arguments = ["--role", "Kafka Admins"] };

        using var process = KubernetesClientConfiguration.CreateRunnableExternalProcess(plugin);

        Assert.Equal("--role Kafka Admins", process.StartInfo.Arguments);
    }

    [Fact]
    public void KubernetesClient_rejects_the_impersonation_extras_that_kubectl_writes() =>
        Assert.ThrowsAny<YamlException>(() =>
            KubernetesYaml.Deserialize<UserCredentials>("as-user-extra: {team: [a]}")
        );

    [Fact]
    public void KubernetesClient_ignores_the_proxy_of_a_kubeconfig()
    {
        var cluster = KubernetesYaml.Deserialize<ClusterEndpoint>(
            "{server: 'https://api.test', proxy-url: 'socks5://proxy.test'}"
        );

        Assert.Equal("https://api.test", cluster.Server);
        Assert.DoesNotContain("proxy.test", KubernetesYaml.Serialize(cluster), StringComparison.Ordinal);
    }

    [Fact]
    public void KubernetesClient_cannot_resume_or_filter_a_generic_watch() =>
        Assert.Equal(
            "onError cancel",
            string.Join(
                ' ',
                typeof(GenericClient).GetMethod("WatchAsync")!.GetParameters().Select(parameter => parameter.Name)
            )
        );

    [Fact]
    public void KubernetesClient_has_no_asynchronous_read_of_a_forwarded_port() =>
        Assert.DoesNotContain(typeof(MuxedStream).GetMethods(), method =>
            method.Name == nameof(Stream.ReadAsync) && method.DeclaringType == typeof(MuxedStream)
        );

    [Fact]
    public void System_CommandLine_reads_a_configuration_key_as_the_value_of_an_option()
    {
        var topic = new Option<string>("--topic");

        var parsed = new RootCommand { topic }.Parse("--topic:Name=orders");

        Assert.Equal("Name=orders", parsed.GetValue(topic));
    }

    [Fact]
    public void System_CommandLine_rejects_a_configuration_key_that_is_not_declared() =>
        Assert.NotEmpty(new RootCommand().Parse("--Bus:Kafka:sasl.mechanism PLAIN").Errors);

    [Fact]
    public void LibGit2Sharp_accepts_no_SSH_key() =>
        Assert.Equal(
            ["DefaultCredentials", "SecureUsernamePasswordCredentials", "UsernamePasswordCredentials"],
            typeof(Credentials)
                .Assembly.ExportedTypes.Where(type => type.IsSubclassOf(typeof(Credentials)))
                .Select(type => type.Name)
                .Order()
        );
}
