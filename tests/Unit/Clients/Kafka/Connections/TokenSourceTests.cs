using System.Buffers.Text;
using System.Net;
using GitOpsKafka.Clients.Kafka.Connections.Tokens;
using GitOpsKafka.TestCluster;
using Microsoft.Extensions.Time.Testing;

namespace GitOpsKafka.Tests.Unit.Clients.Kafka.Connections;

/// <summary>Tests the requests to an OAuth provider, and the signatures for Amazon MSK.</summary>
public sealed class TokenSourceTests
{
    private static readonly DateTimeOffset Now = new(2015, 8, 30, 12, 36, 0, TimeSpan.Zero);

    /// <summary>The example key of AWS's test suite for Signature Version 4.</summary>
    private static readonly AwsKeys Keys = new(
        "AKIDEXAMPLE",
        new SensitiveText("wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY")
    );

    [Fact]
    public void Signature_matches_the_case_get_vanilla_of_the_AWS_test_suite() =>
        Assert.EndsWith(
            "&X-Amz-Signature=e93c787ed7f371d5c6b165c1b38ede9550f4dce4144713e844b25b7192d3865d",
            new AwsUrlSigner(Keys, "us-east-1", "service").Presign(
                "example.amazonaws.com",
                [],
                Now,
                TimeSpan.FromHours(1)
            ),
            StringComparison.Ordinal
        );

    /// <summary>The signatures come from botocore 1.43.11, with which AWS's signer for Python signs.</summary>
    [Theory]
    [InlineData(null, "", "f28e8f5d58461eadd7f29727b37c00ba271af034a7d0c0c1510fa07467b22862")]
    [InlineData(
        "IQoJb3+a/b==",
        "&X-Amz-Security-Token=IQoJb3%2Ba%2Fb%3D%3D",
        "767032f470f41c5c4b7d31fa3d6ee62b26228a72893c35984f19cbc2aa90b6cd"
    )]
    public async Task MSK_token_is_a_presigned_URL(string? session, string parameter, string signature)
    {
        var keys = Keys with { SessionToken = session is null ? null : new SensitiveText(session) };

        var token = await new MskTokenSource(new("eu-west-1", keys), new FakeTimeProvider(Now)).CreateAsync();

        Assert.Equal(
            "https://kafka.eu-west-1.amazonaws.com/?Action=kafka-cluster%3AConnect&X-Amz-Algorithm=AWS4-HMAC-SHA256"
                + "&X-Amz-Credential=AKIDEXAMPLE%2F20150830%2Feu-west-1%2Fkafka-cluster%2Faws4_request"
                + $"&X-Amz-Date=20150830T123600Z&X-Amz-Expires=900{parameter}&X-Amz-SignedHeaders=host"
                + $"&X-Amz-Signature={signature}&User-Agent=gitopskafka",
            Encoding.UTF8.GetString(Base64Url.DecodeFromChars(token.Value.Reveal()))
        );
        Assert.DoesNotContain('=', token.Value.Reveal());
        Assert.Equal(Now.AddMinutes(15), token.ExpiresAt);
    }

    [Theory]
    [InlineData(false, 2)]
    [InlineData(true, 3)]
    public async Task Client_finds_and_keeps_the_authentication_method_of_the_provider(bool requiresBody, int requests)
    {
        using var ca = new CertificateAuthority("provider");
        await using var issuer = new TokenIssuer(ca) { RequiresCredentialsInBody = requiresBody };
        issuer.SetClient("git:ops", "a+b/c= €%");
        var settings = new SaslSettings.OAuth(issuer.TokenEndpoint, "git:ops", new SensitiveText("a+b/c= €%"))
        {
            Scope = "kafka admin",
            Audience = "orders",
            CaPem = ca.CertificatePem,
        };
        var client = new OAuthTokenClient(settings, new FakeTimeProvider(Now));

        await client.RequestAsync();
        var token = await client.RequestAsync();

        Assert.Equal(Now.AddHours(1), token.ExpiresAt);
        Assert.Equal(requests, issuer.Requests.Count);
        Assert.All(issuer.Requests, form => Assert.Equal(("kafka admin", "orders"), (form["scope"], form["audience"])));
    }

    [Theory]
    [InlineData("""{"access_token": "abc", "expires_in": 60}""", 60)]
    [InlineData("""{"access_token": "abc", "expires_in": "3599"}""", 3599)]
    [InlineData("""{"access_token": "abc", "expires_in": 1e30}""", 86_400)]
    [InlineData("""{"access_token": "abc"}""", 300)]
    [InlineData("""{"access_token": "e30.eyJleHAiOjE0NDA5MzgyODB9.c2ln"}""", 120)] // The claim exp is 1440938280.
    [InlineData("""{"access_token": "abc", "expires_in": 0}""", null)]
    [InlineData("""{"access_token": "abc\u0001admin=true"}""", null)]
    [InlineData("""{"access_token": "\ud800"}""", null)]
    [InlineData("[]", null)]
    [InlineData("<html>", null)]
    public void Response_determines_the_lifetime_of_the_token(string body, int? seconds) =>
        Assert.Equal(
            seconds,
            (int?)(TokenResponse.TryRead(Encoding.UTF8.GetBytes(body), Now)?.ExpiresAt - Now)?.TotalSeconds
        );

    [Fact]
    public void Error_does_not_repeat_the_text_of_the_response()
    {
        var body = """{"error": "secret hunter2 is wrong", "error_description": "hunter2"}"""u8.ToArray();

        Assert.Equal(
            "HTTP 401; check the client ID, the client secret and the scope",
            TokenResponse.DescribeError(HttpStatusCode.Unauthorized, body)
        );
    }
}
