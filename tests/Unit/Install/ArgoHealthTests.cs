using k8s;
using k8s.Models;
using Lua;
using Lua.Standard;

namespace GitOpsKafka.Tests.Unit.Install;

/// <summary>
/// GitOpsKafka supplies the health check that Argo CD runs, so these tests verify that it agrees with kstatus.
/// </summary>
public sealed class ArgoHealthTests
{
    private static readonly IDictionary<string, string> Checks = KubernetesYaml
        .Deserialize<V1ConfigMap>(
            File.ReadAllText(Path.Combine(InstallManifestTests.Folder, "..", "argocd", "health.yaml"))
        )
        .Data;

    [Fact]
    public void Every_kind_has_a_check() =>
        Assert.Equal(
            ResourceKinds
                .All.Select(kind => $"resource.customizations.health.{kind.Type.Group}_{kind.Type.Kind}")
                .Order(),
            Checks.Keys.Order()
        );

    [Fact]
    public async Task Health_matches_kstatus()
    {
        foreach (var check in Checks.Values.Distinct())
        {
            foreach (var live in Resources())
                Assert.Equal(
                    (live.ToJsonString(), ExpectedHealth(live)),
                    (live.ToJsonString(), (await EvaluateAsync(check, live)).Status)
                );
        }
    }

    /// <summary>
    /// This differs from kstatus, which treats a resource without conditions as current because many kinds never have
    /// any.
    /// </summary>
    [Theory]
    [InlineData("{}")]
    [InlineData("""{"status": {"conditions": [{"type": "Blocked", "status": "True", "message": "undo it"}]}}""")]
    public async Task Resource_without_an_observed_generation_is_progressing(string json)
    {
        var live = JsonNode.Parse(json)!.AsObject();
        live["metadata"] = new JsonObject { ["generation"] = 1 };

        Assert.Equal(
            ("Progressing", "waiting for a worker to report on the newest spec"),
            await EvaluateAsync(Checks.Values.First(), live)
        );
    }

    [Fact]
    public async Task Blocked_change_is_reported_but_the_resource_stays_healthy()
    {
        var live = Resource("True", null, null, observedGeneration: 2, isTerminating: false);
        live["status"]!["conditions"]!.AsArray().Add(Condition("Blocked", "True"));

        Assert.Equal(
            ("Healthy", "a change is blocked: Blocked is True"),
            await EvaluateAsync(Checks.Values.First(), live)
        );
    }

    private static string ExpectedHealth(JsonObject live) =>
        Kstatus.Of(JsonSerializer.SerializeToElement(live)) switch
        {
            "Current" => "Healthy",
            "Failed" => "Degraded",
            "InProgress" or "Terminating" => "Progressing",
            var other => throw new InvalidOperationException(other),
        };

    private static IEnumerable<JsonObject> Resources() =>
        from ready in new[] { "True", "False", "Unknown" }
        from reconciling in new[] { "True", "False", null }
        from stalled in new[] { "True", "False", null }
        from observedGeneration in new[] { 1, 2 }
        from isTerminating in new[] { true, false }
        select Resource(ready, reconciling, stalled, observedGeneration, isTerminating);

    private static JsonObject Resource(
        string ready,
        string? reconciling,
        string? stalled,
        int observedGeneration,
        bool isTerminating
    )
    {
        var live = new JsonObject
        {
            ["metadata"] = new JsonObject { ["generation"] = 2 },
            ["status"] = new JsonObject
            {
                ["observedGeneration"] = observedGeneration,
                ["conditions"] = new JsonArray(Condition("Ready", ready)),
            },
        };
        foreach (var (type, status) in new[] { ("Reconciling", reconciling), ("Stalled", stalled) })
        {
            if (status is not null)
                live["status"]!["conditions"]!.AsArray().Add(Condition(type, status));
        }

        if (isTerminating)
            live["metadata"]!["deletionTimestamp"] = "2026-01-01T00:00:00Z";
        return live;
    }

    private static JsonObject Condition(string type, string status) =>
        new JsonObject
        {
            ["type"] = type,
            ["status"] = status,
            ["message"] = $"{type} is {status}",
        };

    private static async Task<(string Status, string Message)> EvaluateAsync(string check, JsonObject live)
    {
        using var lua = LuaState.Create();
        lua.OpenStandardLibraries();
        lua.Environment["obj"] = ToLua(live);
        var health = (await lua.DoStringAsync(check))[0].Read<LuaTable>();
        return (health["status"].Read<string>(), health["message"].Read<string>());
    }

    private static LuaValue ToLua(JsonNode? json)
    {
        var table = new LuaTable();
        switch (json)
        {
            case JsonObject fields:
                foreach (var (name, value) in fields)
                    table[name] = ToLua(value);
                return table;
            case JsonArray items:
                foreach (var (index, item) in items.Index())
                    table[index + 1] = ToLua(item);
                return table;
            default:
                return json!.GetValueKind() == JsonValueKind.String ? json.GetValue<string>() : json.GetValue<int>();
        }
    }
}
