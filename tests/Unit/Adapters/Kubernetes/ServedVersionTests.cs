using System.Net;
using System.Text.Json;
using GitOpsKafka.Adapters.Kubernetes;
using GitOpsKafka.Platform.Objects;
using GitOpsKafka.Platform.Ports;
using Microsoft.AspNetCore.Http;
using static GitOpsKafka.Tests.Unit.Adapters.Kubernetes.Json;

namespace GitOpsKafka.Tests.Unit.Adapters.Kubernetes;

/// <summary>Tests API servers that serve a type in an older version than the one that GitOpsKafka uses.</summary>
public sealed class ServedVersionTests
{
    private const string BetaVersion = "policy/v1beta1";

    private const string StableVersion = "policy/v1";

    private static readonly ObjectKey BudgetKey = new(ResourceType.PodDisruptionBudgets, "streaming", "orders-brokers");

    private static readonly ApplyOptions Apply = new("gitopskafka");

    /// <summary>The versions that the server currently serves.</summary>
    private string[] _served = [BetaVersion];

    [Theory]
    [InlineData(BetaVersion)]
    [InlineData(BetaVersion, StableVersion)]
    [InlineData(StableVersion)]
    public async Task Requests_use_the_served_version_and_results_use_the_current_version(params string[] served)
    {
        _served = served;
        var expected = served[^1];
        await using var server = await ApiServerFake.StartAsync(RespondAsync);
        using var api = server.Connect();

        KubeObject?[] budgets =
        [
            .. (await api.ListAsync(BudgetKey.Type, null, null, default)).Items,
            await api.GetAsync(BudgetKey, default),
            await api.ApplyAsync(Budget(StableVersion), Apply, default),
            await api.ApplyStatusAsync(Budget(StableVersion), Apply, default),
            await WatchAsync(api),
        ];
        await api.CreateAsync(Budget(StableVersion), default);
        await api.DeleteAsync(BudgetKey, null, default);

        Assert.All(budgets, budget =>
            Assert.Equal((BudgetKey, StableVersion), (budget!.Key, budget.At("apiVersion")!.Value.GetString()))
        );
        Assert.Equal("/apis/policy", server.Requests.First().Path);
        Assert.All(server.Requests.Skip(1), request =>
            Assert.StartsWith($"/apis/{expected}/", request.Path, StringComparison.Ordinal)
        );
        Assert.All(server.Requests.Where(request => request.Method is "PATCH" or "POST"), request =>
            Assert.Equal(expected, JsonElement.Parse(request.Body).GetProperty("apiVersion").GetString())
        );
    }

    [Fact]
    public async Task Discovery_is_repeated_after_a_server_upgrade()
    {
        await using var server = await ApiServerFake.StartAsync(RespondAsync);
        using var api = server.Connect();
        await api.GetAsync(BudgetKey, default);
        _served = [StableVersion];

        var failure = await Assert.ThrowsAsync<KubernetesApiException>(() => api.GetAsync(BudgetKey, default));
        Assert.NotNull(await api.GetAsync(BudgetKey, default));

        Assert.Equal(HttpStatusCode.NotFound, failure.Status);
        Assert.Equal(2, server.Requests.Count(request => request.Path == "/apis/policy"));
    }

    [Fact]
    public async Task Watch_of_a_removed_version_repeats_discovery()
    {
        await using var server = await ApiServerFake.StartAsync(RespondAsync);
        using var api = server.Connect();
        await WatchAsync(api);
        _served = [StableVersion];

        await Assert.ThrowsAsync<KubernetesApiException>(() => WatchAsync(api));

        Assert.Equal(StableVersion, (await WatchAsync(api)).At("apiVersion")!.Value.GetString());
    }

    [Fact]
    public async Task Group_that_is_not_served_is_requested_in_the_current_version()
    {
        _served = [];
        await using var server = await ApiServerFake.StartAsync(RespondAsync);
        using var api = server.Connect();

        var failure = await Assert.ThrowsAsync<KubernetesApiException>(() =>
            api.ListAsync(BudgetKey.Type, null, null, default)
        );

        Assert.Equal(HttpStatusCode.NotFound, failure.Status);
        Assert.Equal("/apis/policy/v1/poddisruptionbudgets", server.Requests.Last().Path);
    }

    private Task RespondAsync(RecordedHttpRequest request, HttpResponse response)
    {
        if (request.Path == "/apis/policy" && _served.Length > 0)
            return response.WriteAsync(
                $$"""{"kind":"APIGroup","apiVersion":"v1","name":"policy","versions":[{{string.Join(',', _served.Select(version => $$"""{"groupVersion":"{{version}}","version":"{{version.Split('/')[1]}}"}"""))}}]}"""
            );
        if (
            _served.FirstOrDefault(version => request.Path.StartsWith($"/apis/{version}/", StringComparison.Ordinal))
            is not { } served
        )
        {
            response.StatusCode = 404;
            return response.WriteAsync("404 page not found");
        }

        var budget = Budget(served).Json.GetRawText();
        return response.WriteAsync(
            request.Query.ContainsKey("watch") ? $$"""{"type":"ADDED","object":{{budget}} }""" + "\n"
            : request.Query.ContainsKey("limit") ? List("7", "", budget)
            : budget
        );
    }

    private static async Task<KubeObject> WatchAsync(KubernetesHttpApi api)
    {
        await foreach (var change in api.WatchAsync(BudgetKey.Type, null, null, "1", default))
            return change.Object!;
        throw new InvalidOperationException("the watch ended without an event");
    }

    private static KubeObject Budget(string version) =>
        KubeObject.Of(
            BudgetKey.Type,
            JsonElement.Parse(
                $$"""{"apiVersion":"{{version}}","kind":"PodDisruptionBudget","metadata":{"name":"orders-brokers","namespace":"streaming","resourceVersion":"5"},"spec":{"maxUnavailable":1} }"""
            )
        );
}
