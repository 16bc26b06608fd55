using System.Net;
using GitOpsKafka.Clients.Kubernetes;
using Microsoft.AspNetCore.Http;
using static GitOpsKafka.Tests.Unit.Clients.Kubernetes.Json;

namespace GitOpsKafka.Tests.Unit.Clients.Kubernetes;

/// <summary>Tests API servers that serve a type in an older version than the one that GitOpsKafka uses.</summary>
public sealed class ServedVersionTests
{
    private const string AlphaVersion = "gateway.networking.k8s.io/v1alpha2";

    private const string StableVersion = "gateway.networking.k8s.io/v1";

    private static readonly ObjectKey RouteKey = new(ResourceType.TlsRoutes, "streaming", "orders-brokers");

    private static readonly ApplyOptions Apply = new("gitopskafka");

    /// <summary>The versions that the server currently serves.</summary>
    private string[] _served = [AlphaVersion];

    [Theory]
    [InlineData(AlphaVersion)]
    [InlineData(AlphaVersion, StableVersion)]
    [InlineData(StableVersion)]
    public async Task Requests_use_the_served_version_and_results_use_the_current_version(params string[] served)
    {
        _served = served;
        var expected = served[^1];
        await using var server = await ApiServerFake.StartAsync(RespondAsync);
        using var api = server.Connect();

        KubeObject?[] routes =
        [
            .. (await api.ListAsync(RouteKey.Type, null, null, default)).Items,
            await api.GetAsync(RouteKey, default),
            await api.ApplyAsync(Route(StableVersion), Apply, default),
            await api.ApplyStatusAsync(Route(StableVersion), Apply, default),
            await WatchAsync(api),
        ];
        await api.CreateAsync(Route(StableVersion), default);
        await api.DeleteAsync(RouteKey, null, default);

        Assert.All(routes, route =>
            Assert.Equal((RouteKey, StableVersion), (route!.Key, route.At("apiVersion")!.Value.GetString()))
        );
        Assert.All(
            server.Requests.Where(request => request.Path.Contains("tlsroutes", StringComparison.Ordinal)),
            request => Assert.StartsWith($"/apis/{expected}/", request.Path, StringComparison.Ordinal)
        );
        Assert.All(server.Requests.Where(request => request.Method is "PATCH" or "POST"), request =>
            Assert.Equal(expected, JsonElement.Parse(request.Body).GetProperty("apiVersion").GetString())
        );
    }

    [Fact]
    public async Task Discovery_is_repeated_after_an_upgrade_of_the_CRD()
    {
        await using var server = await ApiServerFake.StartAsync(RespondAsync);
        using var api = server.Connect();
        await api.GetAsync(RouteKey, default);
        _served = [StableVersion];

        var failure = await Assert.ThrowsAsync<KubernetesApiException>(() => api.GetAsync(RouteKey, default));
        Assert.NotNull(await api.GetAsync(RouteKey, default));

        Assert.Equal(HttpStatusCode.NotFound, failure.Status);
        Assert.Equal(2, server.Requests.Count(request => request.Path == $"/apis/{StableVersion}"));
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
            api.ListAsync(RouteKey.Type, null, null, default)
        );

        Assert.Equal(HttpStatusCode.NotFound, failure.Status);
        Assert.Equal($"/apis/{StableVersion}/tlsroutes", server.Requests.Last().Path);
    }

    private Task RespondAsync(RecordedHttpRequest request, HttpResponse response)
    {
        if (_served.Any(version => request.Path == $"/apis/{version}"))
            return response.WriteAsync("""{"kind":"APIResourceList","resources":[{"name":"tlsroutes"}]}""");
        if (
            _served.FirstOrDefault(version => request.Path.StartsWith($"/apis/{version}/", StringComparison.Ordinal))
            is not { } served
        )
        {
            response.StatusCode = 404;
            return response.WriteAsync("404 page not found");
        }

        var route = Route(served).Json.GetRawText();
        return response.WriteAsync(
            request.Query.ContainsKey("watch") ? $$"""{"type":"ADDED","object":{{route}} }""" + "\n"
            : request.Query.ContainsKey("limit") ? List("7", "", route)
            : route
        );
    }

    private static async Task<KubeObject> WatchAsync(KubernetesHttpApi api)
    {
        await foreach (var change in api.WatchAsync(RouteKey.Type, null, null, "1", default))
            return change.Object!;
        throw new InvalidOperationException("the watch ended without an event");
    }

    private static KubeObject Route(string version) =>
        KubeObject.Of(
            RouteKey.Type,
            JsonElement.Parse(
                $$"""{"apiVersion":"{{version}}","kind":"TLSRoute","metadata":{"name":"orders-brokers","namespace":"streaming","resourceVersion":"5"},"spec":{"hostnames":["orders.example.com"]} }"""
            )
        );
}
