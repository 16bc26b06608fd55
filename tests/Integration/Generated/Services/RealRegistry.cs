using GitOpsKafka.Tests.Integration.Schemas;
using GitOpsKafka.Tests.Support.Generated.Model;

namespace GitOpsKafka.Tests.Integration.Generated.Services;

/// <summary>Apicurio Registry as <see cref="ExternalHosts.Registry"/>.</summary>
internal sealed class RealRegistry : RealService
{
    /// <summary>The subjects in the native API, which deletes them regardless of their references.</summary>
    private const string Artifacts = "../../registry/v3/groups/default/artifacts";

    private const string LegacySchema = """{"type":"record","name":"Order","fields":[{"name":"id","type":"string"}]}""";

    public override string Prefix => $"registry/{ExternalHosts.Registry}/";

    public async Task StartAsync()
    {
        var registry = new ApicurioRegistry();
        await ServeAsync(registry, registry.Url);
        await registry.WaitUntilReadyAsync();
    }

    public override async Task ResetAsync()
    {
        await SendAsync(HttpMethod.Delete, Artifacts);
        await SendAsync(HttpMethod.Put, "config", new { compatibility = "BACKWARD" });
        await SendAsync(HttpMethod.Post, $"{PathOf("legacy.orders-value")}/versions", new { schema = LegacySchema });
    }

    public override async Task<Dictionary<string, JsonNode>> ReadObjectsAsync()
    {
        var objects = new Dictionary<string, JsonNode>
        {
            ["config"] = new JsonObject
            {
                ["compatibility"] = (string?)(await GetAsync("config"))?["compatibilityLevel"],
            },
        };
        foreach (var subject in await ListAsync("subjects"))
        {
            // The Confluent API of Apicurio reports NONE for a subject without a level, so its own API is queried.
            var rule = $"{Artifacts}/{Uri.EscapeDataString(subject)}/rules/COMPATIBILITY";
            objects[$"subject/{subject}"] = new JsonObject
            {
                ["versions"] = await GetAsync($"{PathOf(subject)}/versions"),
                ["compatibility"] = (string?)(await GetAsync(rule))?["config"],
            };
        }

        return objects;
    }

    protected override ServerWrite? ToWrite(string method, string[] path, byte[] response) =>
        (method, path) switch
        {
            ("POST", ["subjects", var name, "versions"]) => Write($"subject/{name}", "update", "register-schema"),
            ("DELETE", ["subjects", var name, ..]) => Write($"subject/{name}", "delete", "delete-subject"),
            (not "GET", ["config", var name]) => Write($"subject/{name}", "update", "set-compatibility"),
            (not "GET", ["config"]) => Write("config", "update", "set-compatibility"),
            _ => null,
        };

    private static string PathOf(string subject) => $"subjects/{Uri.EscapeDataString(subject)}";
}
