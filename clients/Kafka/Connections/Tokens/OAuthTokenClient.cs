using System.Net;
using System.Net.Http.Headers;
using GitOpsKafka.Clients.Network;

namespace GitOpsKafka.Clients.Kafka.Connections.Tokens;

/// <summary>Requests tokens with the client credentials grant. Thread-safe. Source: RFC 6749, section 4.4.</summary>
internal sealed class OAuthTokenClient(SaslSettings.OAuth settings, TimeProvider time)
{
    private const int MaxResponseBytes = 1 << 20;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <summary>Whether the provider has accepted the credentials in the body after rejecting the header.</summary>
    private volatile bool _usesBody;

    /// <exception cref="ConnectionException">The endpoint is unreachable, or did not return a token.</exception>
    public async Task<AccessToken> RequestAsync()
    {
        var requestedAt = time.GetUtcNow();
        try
        {
            using var client = CreateClient();
            var usesBody = _usesBody;
            var (status, body) = await PostAsync(client, usesBody);
            if (status is HttpStatusCode.BadRequest or HttpStatusCode.Unauthorized)
            {
                // Providers such as Auth0 and Okta accept only the method that the client was registered with.
                usesBody = !usesBody;
                (status, body) = await PostAsync(client, usesBody);
            }

            if (status != HttpStatusCode.OK)
                throw Failure(TokenResponse.DescribeError(status, body));
            _usesBody = usesBody;
            return TokenResponse.TryRead(body, requestedAt) ?? throw Failure("the response has no valid access token");
        }
        catch (HttpRequestException failure)
        {
            // The other messages can quote the response, and the status must not show what an arbitrary server sends.
            var isTransport =
                failure.HttpRequestError
                is HttpRequestError.NameResolutionError
                    or HttpRequestError.ConnectionError
                    or HttpRequestError.SecureConnectionError;
            throw Failure(isTransport ? failure.GetBaseException().Message : $"{failure.HttpRequestError}");
        }
        catch (OperationCanceledException)
        {
            throw Failure($"no response within {Timeout.TotalSeconds:0} s");
        }
    }

    private HttpClient CreateClient() =>
        new(
            HttpHandlers.Create(
                HttpClient.DefaultProxy,
                TlsClientOptions.Create(new TlsSettings { CaPem = settings.CaPem })
            )
        )
        {
            Timeout = Timeout,
            MaxResponseContentBufferSize = MaxResponseBytes,
        };

    private async Task<(HttpStatusCode Status, byte[] Body)> PostAsync(HttpClient client, bool usesBody)
    {
        var form = new Dictionary<string, string>(StringComparer.Ordinal) { ["grant_type"] = "client_credentials" };
        if (settings.Scope is not null)
            form["scope"] = settings.Scope;
        if (settings.Audience is not null)
            form["audience"] = settings.Audience;

        using var request = new HttpRequestMessage(HttpMethod.Post, settings.TokenEndpoint);
        request.Headers.Accept.ParseAdd("application/json");
        if (usesBody)
        {
            form["client_id"] = settings.ClientId;
            form["client_secret"] = settings.ClientSecret.Reveal();
        }
        else
        {
            // RFC 6749, section 2.3.1, encodes both parts before it joins them.
            var pair =
                $"{Uri.EscapeDataString(settings.ClientId)}:{Uri.EscapeDataString(settings.ClientSecret.Reveal())}";
            var encoded = Convert.ToBase64String(Encoding.ASCII.GetBytes(pair));
            request.Headers.Authorization = new AuthenticationHeaderValue("Basic", encoded);
        }

        request.Content = new FormUrlEncodedContent(form);
        using var response = await client.SendAsync(request);
        return (response.StatusCode, await response.Content.ReadAsByteArrayAsync());
    }

    private ConnectionException Failure(string problem) =>
        new(
            ConnectionFailure.TokenRequestFailed,
            $"the token request to {settings.TokenEndpoint.Authority} failed: {problem}"
        );
}
