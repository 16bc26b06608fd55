using System.Net;
using GitOpsKafka.Clients.Registries;
using GitOpsKafka.Core.Kinds.Schemas;

namespace GitOpsKafka.Tests.Unit.Clients.Registries;

/// <summary>Tests the responses of Confluent Schema Registry and Karapace that Apicurio does not give.</summary>
public sealed class RegistryQueriesTests : IDisposable
{
    private const string Versions = "/compatibility/subjects/orders/versions";

    private static readonly SchemaSpec Text = new() { Schema = "\"string\"" };

    private readonly Dictionary<string, (HttpStatusCode Status, string Body)> _responses = [];
    private readonly HttpClient _http;
    private readonly RegistryQueries _queries;

    public RegistryQueriesTests()
    {
        _http = new HttpClient(new Responder(_responses)) { BaseAddress = new Uri("http://127.0.0.1") };
        _queries = new RegistryQueries(new RegistryCalls(_ => Task.FromResult(_http)));
    }

    public void Dispose() => _http.Dispose();

    [Fact]
    public async Task Confluent_explains_an_incompatibility_only_on_request()
    {
        _responses[$"{Versions}/2"] = (HttpStatusCode.OK, """{"is_compatible":false}""");
        _responses[$"{Versions}/2?verbose=true"] = (
            HttpStatusCode.OK,
            """{"is_compatible":false,"messages":["a","b"]}"""
        );

        var test = await _queries.TestAsync("orders", 2, Text, default);

        Assert.Equal(new SchemaTest(SchemaTestResult.Incompatible, "a; b"), test);
    }

    [Fact]
    public async Task Not_found_is_compatible_only_for_a_new_subject()
    {
        var notFound = (HttpStatusCode.NotFound, """{"error_code":40402,"message":"Version not found."}""");
        _responses[$"{Versions}/latest"] = notFound;
        _responses[$"{Versions}/2"] = notFound;

        Assert.Equal(SchemaTestResult.Compatible, (await _queries.TestAsync("orders", null, Text, default)).Result);
        await Assert.ThrowsAsync<ServerApiException>(() => _queries.TestAsync("orders", 2, Text, default));
    }

    [Fact]
    public async Task Response_without_a_result_is_not_compatible()
    {
        _responses[$"{Versions}/2"] = (HttpStatusCode.OK, "{}");

        await Assert.ThrowsAsync<ServerApiException>(() => _queries.TestAsync("orders", 2, Text, default));
    }

    [Fact]
    public async Task Subject_without_a_level_has_the_global_level()
    {
        _responses["/config/orders?defaultToGlobal=true"] = (HttpStatusCode.NotFound, """{"error_code":40408}""");
        _responses["/config"] = (HttpStatusCode.OK, """{"compatibilityLevel":"FULL"}""");

        Assert.Equal(SchemaCompatibility.Full, await _queries.GetEffectiveLevelAsync("orders", default));
    }

    private sealed class Responder(Dictionary<string, (HttpStatusCode Status, string Body)> responses)
        : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            var (status, body) = responses[request.RequestUri!.PathAndQuery];
            return Task.FromResult(new HttpResponseMessage(status) { Content = new StringContent(body) });
        }
    }
}
