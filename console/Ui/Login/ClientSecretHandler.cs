using System.Net;
using System.Net.Http.Headers;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace GitOpsKafka.Ui.Login;

/// <summary>
/// Moves the client's credentials from the form of a token request to the Authorization header, if the provider needs
/// them there. ASP.NET Core sends only the form, and it would not validate the nonce if the console redeemed the code
/// itself. Source: https://www.rfc-editor.org/rfc/rfc6749#section-2.3.1. Thread-safe.
/// </summary>
/// <param name="usesBasic">Returns whether the method is <see cref="Basic"/>.</param>
internal sealed class ClientSecretHandler(Func<CancellationToken, Task<bool>> usesBasic) : DelegatingHandler
{
    public const string Basic = "client_secret_basic";

    public const string Post = "client_secret_post";

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        if (request.Content is FormUrlEncodedContent form && await usesBasic(cancellationToken))
            MoveCredentials(request, await form.ReadAsStringAsync(cancellationToken));
        return await base.SendAsync(request, cancellationToken);
    }

    private static void MoveCredentials(HttpRequestMessage request, string form)
    {
        var fields = QueryHelpers.ParseQuery(form);
        // A public client has no secret, and identifies itself in the form.
        if (!fields.Remove(OpenIdConnectParameterNames.ClientSecret, out var secret))
            return;
        fields.Remove(OpenIdConnectParameterNames.ClientId, out var clientId);
        var login = $"{WebUtility.UrlEncode(clientId.ToString())}:{WebUtility.UrlEncode(secret.ToString())}";
        request.Headers.Authorization = new AuthenticationHeaderValue(
            "Basic",
            Convert.ToBase64String(Encoding.UTF8.GetBytes(login))
        );
        request.Content = new FormUrlEncodedContent(
            fields.Select(field => KeyValuePair.Create(field.Key, field.Value.ToString()))
        );
    }
}
