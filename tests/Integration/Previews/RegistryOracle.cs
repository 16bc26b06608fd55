using System.Net;
using System.Net.Http.Json;
using GitOpsKafka.Clients.Registries;
using GitOpsKafka.Tests.Integration.Schemas;

namespace GitOpsKafka.Tests.Integration.Previews;

/// <summary>Shares an Apicurio Registry between tests, and accesses it without the client under test.</summary>
public sealed class RegistryOracle : IAsyncLifetime, IDisposable
{
    private readonly HttpClient _http = new(
        new LatestSchemas { InnerHandler = new SocketsHttpHandler { UseProxy = false } }
    );
    private ApicurioRegistry? _registry;

    public Uri Url => _http.BaseAddress!;

    public async Task InitializeAsync()
    {
        if (TestDependencies.Current.ApicurioSkipReason is not null)
            return;
        _registry = new ApicurioRegistry();
        _http.BaseAddress = _registry.Url;
        await _registry.WaitUntilReadyAsync();
    }

    public async Task DisposeAsync()
    {
        if (_registry is not null)
            await _registry.DisposeAsync();
    }

    public void Dispose() => _http.Dispose();

    /// <summary>Returns the client under test, for a SchemaRegistry that this server stands in for.</summary>
    public IKafkaAdminProvider CreateProvider() =>
        new Provider(new RegistryClient(new RegistryCalls(_ => Task.FromResult(_http))));

    /// <param name="subject">Null for the global level.</param>
    public async Task SetLevelAsync(string? subject, string level)
    {
        var path = subject is null ? "config" : $"config/{subject}";
        using var response = await _http.PutAsJsonAsync(path, new { compatibility = level });
        response.EnsureSuccessStatusCode();
    }

    public async Task<bool> RegisterAsync(string subject, string schemaType, string schema, params object[] references)
    {
        using var response = await _http.PostAsJsonAsync(
            $"subjects/{subject}/versions",
            new
            {
                schemaType,
                schema,
                references,
            }
        );
        return await IsAcceptedAsync(response);
    }

    public async Task<bool> DeleteAsync(string subject)
    {
        using var response = await _http.DeleteAsync(new Uri($"subjects/{subject}", UriKind.Relative));
        return await IsAcceptedAsync(response);
    }

    /// <summary>Returns the global level, and each subject with its versions and its level.</summary>
    public async Task<List<string>> SnapshotAsync()
    {
        List<string> state = [await GetAsync("config")];
        foreach (var subject in (await _http.GetFromJsonAsync<string[]>("subjects"))!.Order(StringComparer.Ordinal))
            state.Add(subject + await GetAsync($"subjects/{subject}/versions") + await GetAsync($"config/{subject}"));
        return state;
    }

    public Task<string> GetAsync(string path) => _http.GetStringAsync(new Uri(path, UriKind.Relative));

    private static async Task<bool> IsAcceptedAsync(HttpResponseMessage response)
    {
        Assert.True(
            response.StatusCode is HttpStatusCode.OK or HttpStatusCode.Conflict or HttpStatusCode.UnprocessableEntity,
            await response.Content.ReadAsStringAsync()
        );
        return response.IsSuccessStatusCode;
    }

    private sealed class Provider(ISchemaRegistry client) : IKafkaAdminProvider
    {
        public IKafkaAdmin For(ResourceKey cluster) => throw new NotSupportedException();

        public ISchemaRegistry ForRegistry(ResourceKey registry) => client;
    }

    /// <summary>Lists the latest schemas with their subjects, which Apicurio Registry omits.</summary>
    private sealed class LatestSchemas : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request,
            CancellationToken cancellationToken
        )
        {
            if (request.RequestUri!.Query != "?latestOnly=true")
                return await base.SendAsync(request, cancellationToken);
            var latest = new List<JsonElement>();
            foreach (
                var subject in (
                    await ReadAsync(new Uri(request.RequestUri, "subjects"), cancellationToken)
                ).EnumerateArray()
            )
                latest.Add(
                    await ReadAsync(
                        new Uri(request.RequestUri, $"subjects/{subject}/versions/latest"),
                        cancellationToken
                    )
                );
            return new HttpResponseMessage { Content = JsonContent.Create(latest) };
        }

        private async Task<JsonElement> ReadAsync(Uri url, CancellationToken cancellationToken)
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, url);
            using var response = await base.SendAsync(request, cancellationToken);
            return await response.Content.ReadFromJsonAsync<JsonElement>(cancellationToken);
        }
    }
}
