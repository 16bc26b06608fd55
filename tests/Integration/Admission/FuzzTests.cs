using System.Net;
using GitOpsKafka.Tests.Support.Admission;

namespace GitOpsKafka.Tests.Integration.Admission;

/// <summary>
/// Sends the malformed requests of the unit tests to the whole webhook over TLS. Only a separate process can show
/// whether they leak memory.
/// </summary>
[Collection(AdmissionCollection.Name)]
public sealed class FuzzTests(AdmissionApiServer server, ITestOutputHelper output)
{
    /// <summary>
    /// The allowed memory growth. The requests in the second half of a soak run would exceed it if the webhook retained
    /// them.
    /// </summary>
    private const int MaxGrowthMiB = 128;

    private static int MutantCount => Campaign.IsSoak ? 100_000 : 2_000;

    [SkippableFact]
    public async Task Mutated_requests_get_a_response_and_leak_no_memory()
    {
        Skip.If(server.SkipReason is not null, server.SkipReason);
        using var http = server.Ca.CreateHttpClient();
        var mutator = new ReviewMutator(
            [
                Reviews.KubectlApply,
                Reviews.Create(Reviews.Prod, "KafkaCluster"),
                Reviews.Create(Reviews.Orders),
                Reviews.Scale(2),
            ],
            seed: 36
        );
        var validated = await SendAsync();
        var before = server.Webhook.ResidentMiB;

        validated += await SendAsync();

        var after = server.Webhook.ResidentMiB;
        output.WriteLine(
            $"{MutantCount} mutated requests: {validated} were validated and the others got status 400; "
                + $"resident memory was {before:0} MiB after half of them and {after:0} MiB at the end"
        );
        Assert.InRange(validated, MutantCount / 10, MutantCount);
        Assert.InRange(after, 0, before + MaxGrowthMiB);

        async Task<int> SendAsync()
        {
            var count = 0;
            for (var sent = 0; sent < MutantCount / 2; sent++)
                count += await IsValidatedAsync(http, mutator.Next()) ? 1 : 0;
            return count;
        }
    }

    [SkippableFact]
    public async Task Oversized_requests_are_denied_with_their_uid_and_leak_no_memory()
    {
        Skip.If(server.SkipReason is not null, server.SkipReason);
        using var http = server.Ca.CreateHttpClient();
        var body = Encoding.UTF8.GetBytes(
            $$$$"""{"kind":"AdmissionReview","apiVersion":"admission.k8s.io/v1","request":{"uid":"705ab4f5","object":{"spec":"{{{{new string('x', 8 << 20)}}}}"}}}"""
        );
        await SendAsync(5);
        var before = server.Webhook.ResidentMiB;

        await SendAsync(40);

        output.WriteLine(
            $"Resident memory was {before:0} MiB before and {server.Webhook.ResidentMiB:0} MiB after 40 "
                + "requests of 8 MiB"
        );
        Assert.InRange(server.Webhook.ResidentMiB, 0, before + 64);

        async Task SendAsync(int count)
        {
            for (var index = 0; index < count; index++)
            {
                using var content = new ByteArrayContent(body) { Headers = { ContentType = new("application/json") } };
                using var httpResponse = await http.PostAsync(server.Webhook.Url, content);
                var response = JsonNode.Parse(await httpResponse.Content.ReadAsStringAsync())!["response"]!;
                Assert.Equal(
                    ("705ab4f5", false, 413),
                    (
                        response["uid"]!.GetValue<string>(),
                        response["allowed"]!.GetValue<bool>(),
                        response["status"]!["code"]!.GetValue<int>()
                    )
                );
            }
        }
    }

    /// <summary>Sends one request.</summary>
    /// <returns>
    /// True if the response has a validation result, or false if it only reports a malformed request.
    /// </returns>
    private async Task<bool> IsValidatedAsync(HttpClient http, byte[] review)
    {
        using var content = new ByteArrayContent(review) { Headers = { ContentType = new("application/json") } };
        using var response = await http.PostAsync(server.Webhook.Url, content);
        var text = await response.Content.ReadAsStringAsync();
        if (response.StatusCode == HttpStatusCode.BadRequest && text.Length > 0)
            return false;
        Assert.True(
            response.StatusCode == HttpStatusCode.OK,
            $"{response.StatusCode} \"{text}\" for {Convert.ToBase64String(review)}"
        );
        Assert.Equal(Uid(JsonElement.Parse(review), "request"), Uid(JsonElement.Parse(text), "response"));
        return true;
    }

    private static string? Uid(JsonElement review, string part) =>
        review.GetProperty(part).GetProperty("uid").GetString();
}
