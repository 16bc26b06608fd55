using GitOpsKafka.Tests.Integration.ExternalServices;
using GitOpsKafka.Tests.Support.Generated.Model;

namespace GitOpsKafka.Tests.Integration.Generated.Services;

/// <summary>A Kafka Connect worker as <see cref="ExternalHosts.Connect"/>.</summary>
internal sealed class RealConnect : RealService
{
    private const string LegacyConnector = "legacy-export";

    public override string Prefix => $"connect/{ExternalHosts.Connect}/";

    /// <param name="storage">A broker that no history observes, because the worker creates topics and groups.</param>
    public async Task StartAsync(KafkaBroker storage)
    {
        var worker = new PlainConnect(storage, requiresLogin: false);
        await ServeAsync(worker, worker.Url);
        await worker.WaitUntilReadyAsync();
    }

    public override async Task ResetAsync()
    {
        foreach (var name in await ListAsync("connectors"))
            await SendAsync(HttpMethod.Delete, PathOf(name));
        var config = new Dictionary<string, string>
        {
            ["connector.class"] = "org.apache.kafka.connect.file.FileStreamSinkConnector",
            ["topics"] = "legacy.orders",
            ["file"] = "/dev/null",
            ["tasks.max"] = "1",
        };
        await SendAsync(HttpMethod.Put, $"{PathOf(LegacyConnector)}/config", config);
        await Eventually.TrueAsync(
            async () => (await GetAsync($"{PathOf(LegacyConnector)}/status"))?["tasks"]!.AsArray().Count == 1,
            $"the task of {LegacyConnector}"
        );
    }

    public override async Task<Dictionary<string, JsonNode>> ReadObjectsAsync()
    {
        var objects = new Dictionary<string, JsonNode>();
        foreach (var (name, connector) in (await GetAsync("connectors?expand=info&expand=status"))!.AsObject())
        {
            objects[$"connector/{name}"] = new JsonObject
            {
                ["config"] = connector!["info"]!["config"]!.DeepClone(),
                ["state"] = connector["status"]!["connector"]!["state"]!.DeepClone(),
                ["offsets"] = (await GetAsync($"{PathOf(name)}/offsets"))?["offsets"]!.DeepClone(),
            };
        }

        return objects;
    }

    protected override ServerWrite? ToWrite(string method, string[] path, byte[] response) =>
        (method, path) switch
        {
            ("POST", ["connectors"]) => Write(
                $"connector/{JsonNode.Parse(response)!["name"]}",
                "create",
                "create-connector"
            ),
            ("PUT", ["connectors", var name, "config"]) => Write($"connector/{name}", "update", "configure-connector"),
            ("PUT", ["connectors", var name, _]) => Write($"connector/{name}", "update", "set-connector-state"),
            ("POST", ["connectors", var name, .., "restart"]) => Write(
                $"connector/{name}",
                "update",
                "restart-connector"
            ),
            ("DELETE", ["connectors", var name]) => Write($"connector/{name}", "delete", "delete-connector"),
            (not "GET", ["connectors", var name, ..]) => Write($"connector/{name}", "update", $"{method} {path[^1]}"),
            _ => null,
        };

    private static string PathOf(string connector) => $"connectors/{Uri.EscapeDataString(connector)}";
}
