using GitOpsKafka.Core.Kinds.Clusters;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Users.Rendering;
using GitOpsKafka.Core.Rendering;
using GitOpsKafka.Tests.Support.Rendering;

namespace GitOpsKafka.Tests.Integration.Rendering;

/// <summary>
/// Tests that text from manifests and Secrets passes through the real start scripts and Java's properties loader
/// unchanged.
/// </summary>
public sealed class PropertiesRoundTripTests
{
    private static readonly string[] Texts =
    [
        "@POD@",
        "a@RACK@b@NODE_ID@",
        "@ADVERTISED@@POD@POD@",
        "@PASSWORD@",
        "ops@example.com",
        "pässwörd €漢😀",
        @"C:\new\u0041\",
        "a\nb=c\rd",
        " leading and trailing ",
        "\ttab",
        "a|b&c/d\\1",
        "\"quoted\" 'single';",
        "$(id) `id` $$ ${env:HOME} $5",
        "* ? [a] %s -n",
        "#!=:",
    ];

    /// <summary>Uses each text as a value and as the prefix of a key.</summary>
    private static readonly Dictionary<string, ConfigValue> Config = Texts
        .Index()
        .ToDictionary(text => $"{text.Item}.{text.Index}", text => new ConfigValue(text.Item), StringComparer.Ordinal);

    [SkippableFact]
    public async Task Configuration_of_brokers_and_Connect_workers_is_unchanged()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        var external = Clusters.External();
        var authorization = new Authorization { SuperUsers = ["@POD@"] };
        var cluster = external with { Spec = external.Spec with { Config = Config, Authorization = authorization } };
        var connect = Connects.Shop with { Spec = Connects.Shop.Spec with { Config = Config, GroupId = "@POD@" } };
        using var broker = new StubContainer("orders-brokers-1", Clusters.Config(cluster, "orders-brokers-config"))
        {
            RequiredFacts = "rack advertised",
        };
        broker.Write("/etc/kafka-facts/rack", "zone-1");
        broker.Write("/etc/kafka-facts/advertised", "NODE://203.0.113.7:31094");
        using var worker = new StubContainer("shop-connect-1", Connects.Files(connect, Connects.WithCluster));
        Assert.Equal((0, 0), (await broker.RunAsync(), await worker.RunAsync()));

        var files = await JavaProperties.LoadAsync(
            broker.HostPath("/run/kafka/server.properties"),
            worker.HostPath("/run/kafka/connect.properties")
        );

        foreach (var (key, value) in Config)
            Assert.Equal([value.Text, value.Text], files.Select(file => file.GetValueOrDefault(key)));
        Assert.Equal(("zone-1", "1001"), (files[0]["broker.rack"], files[0]["node.id"]));
        Assert.EndsWith(";User:@POD@", files[0]["super.users"], StringComparison.Ordinal);
        Assert.Equal("@POD@", files[1]["group.id"]);
        Assert.StartsWith("shop-connect-1.", files[1]["rest.advertised.host.name"], StringComparison.Ordinal);
    }

    [SkippableFact]
    public async Task Usernames_and_passwords_are_unchanged()
    {
        Skip.If(TestDependencies.Current.KafkaSkipReason is not null, TestDependencies.Current.KafkaSkipReason);
        using var folder = new TempFolder("logins");
        var logins = new List<(string Text, string File)>();
        foreach (var (index, text) in Texts.Index())
        {
            var password = Encoding.UTF8.GetBytes(text);
            logins.Add((text, await StartWorkerAsync(text, password, folder.File($"worker-{index}"))));
            // The Secret of a KafkaUser quotes and escapes its client properties like this.
            var quoted = ClientProperties.Quote(text);
            var jaas = $"Module required username={quoted} password={quoted};";
            logins.Add((text, folder.File($"user-{index}")));
            await File.WriteAllTextAsync(logins[^1].File, $"sasl.jaas.config={PropertiesTemplate.Escape(jaas)}\n");
        }

        logins.Add(("echoed", await StartWorkerAsync("echoed", "echoed\n"u8.ToArray(), folder.File("echoed"))));
        logins.Add(("süß", await StartWorkerAsync("süß", Encoding.Latin1.GetBytes("süß"), folder.File("latin"))));

        var files = await JavaProperties.LoadAsync([.. logins.Select(login => login.File)]);

        Assert.Equal(logins.Select(login => login.Text), files.Select(file => file["jaas:username"]));
        Assert.Equal(logins.Select(login => login.Text), files.Select(file => file["jaas:password"]));
    }

    /// <summary>Runs the start script of a Connect worker and copies the resulting properties to the file.</summary>
    private static async Task<string> StartWorkerAsync(string username, byte[] password, string file)
    {
        var spec = Connects.ExternalKafka.Spec;
        var authentication = spec.Authentication! with { Username = username };
        var connect = Connects.ExternalKafka with { Spec = spec with { Authentication = authentication } };
        using var worker = new StubContainer("shop-connect-0", Connects.Files(connect, Connects.NoDependencies));
        worker.Write("/etc/kafka-certs/password");
        await File.WriteAllBytesAsync(worker.HostPath("/etc/kafka-certs/password"), password);
        Assert.Equal(0, await worker.RunAsync());
        File.Copy(worker.HostPath("/run/kafka/connect.properties"), file);
        return file;
    }
}
