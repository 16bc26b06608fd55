using GitOpsKafka.Cli.Demo.Api;
using GitOpsKafka.Cli.Demo.Remote;
using GitOpsKafka.Cli.Demo.Serving;
using GitOpsKafka.Clients.Kubernetes;
using GitOpsKafka.Clients.Kubernetes.Watching;
using GitOpsKafka.Core.Kinds.Schemas;
using Microsoft.Extensions.Options;

namespace GitOpsKafka.Tests.Unit.Cli;

/// <summary>Tests the clients of the demo's API server over TLS. The reconciler and the worker do not run.</summary>
public sealed class DemoConnectionTests
{
    [Fact]
    public async Task Kubeconfig_leads_to_the_event_topic()
    {
        await using var platform = new ShowcasePlatform(TimeProvider.System);
        await using var server = new DemoApiServer(platform);
        using var api = Connect(await server.StartAsync("streaming", CancellationToken.None));

        var topic = await new DemoClient(api).FindEventTopicAsync(CancellationToken.None);

        Assert.NotNull(DemoClient.Find(api));
        Assert.Equal(platform.BusOptions.BootstrapServers, topic.Bootstrap);
        Assert.Equal("gitopskafka.changes", topic.Topic);
        Assert.Equal(platform.BusOptions.Kafka["sasl.password"], topic.ClientProperties["sasl.password"]);
    }

    [Fact]
    public async Task Registry_reports_an_incompatible_schema_before_it_is_committed()
    {
        await using var platform = new ShowcasePlatform(TimeProvider.System);
        await using var server = new DemoApiServer(platform);
        using var api = Connect(await server.StartAsync("streaming", CancellationToken.None));
        var registry = new DemoClient(api).ForRegistry(ResourceKey.Parse("ExternalSchemaRegistry/streaming/shop"));
        var spec = new SchemaSpec { Subject = "orders-key", Schema = """{"type":"string"}""" };
        await registry.RegisterAsync(new Schema { Spec = spec }, CancellationToken.None);

        var changed = spec with { Schema = """{"type":"int"}""" };
        var test = await registry.Queries!.TestAsync("orders-key", 1, changed, CancellationToken.None);

        Assert.Equal(SchemaTestResult.Incompatible, test.Result);
    }

    [Fact]
    public async Task Client_that_ignores_the_server_name_trusts_the_certificate()
    {
        await using var platform = new ShowcasePlatform(TimeProvider.System);
        await using var server = new DemoApiServer(platform);
        var file = await server.StartAsync("streaming", CancellationToken.None);
        var text = await File.ReadAllTextAsync(file);
        await File.WriteAllTextAsync(file, text.Replace("tls-server-name:", "#", StringComparison.Ordinal));
        using var api = Connect(file);

        var version = await api.Diagnostics.GetVersionAsync(CancellationToken.None);

        Assert.EndsWith("-demo", version, StringComparison.Ordinal);
    }

    private static KubernetesHttpApi Connect(string kubeconfig) =>
        new(Options.Create(new KubernetesApiOptions { Kubeconfig = kubeconfig }), TimeProvider.System, new Random(1));
}
