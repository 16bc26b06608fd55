using System.Net;
using System.Threading.Channels;
using GitOpsKafka.Reconciler.Feedback;
using GitOpsKafka.Reconciler.Git.Fetching;
using GitOpsKafka.Tests.Support.Git;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging;

namespace GitOpsKafka.Tests.Support;

/// <summary>An HTTPS server on loopback that stands in for the API of a Git server or for a webhook.</summary>
internal sealed class FakeReceiver : IDisposable
{
    private readonly GitServerCa _ca = new();
    private readonly Channel<ReceivedRequest> _requests = Channel.CreateUnbounded<ReceivedRequest>();
    private readonly WebApplication _application;

    public FakeReceiver()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder
            .WebHost.UseKestrelHttpsConfiguration()
            .ConfigureKestrel(kestrel =>
                kestrel.Listen(IPAddress.Loopback, 0, listen => listen.UseHttps(_ca.Issue("localhost")))
            );
        _application = builder.Build();
        _application.Run(ServeAsync);
    }

    /// <summary>Writes the response. By default, it is an empty JSON object.</summary>
    public Func<HttpContext, Task> Respond { get; set; } = context => context.Response.WriteAsync("{}");

    public string Url => $"https://localhost:{new Uri(_application.Urls.Single()).Port}";

    public string CaPem => _ca.Pem;

    public int UnreadCount => _requests.Reader.Count;

    public Task StartAsync() => _application.StartAsync();

    public Task<FeedbackSecret> ReadSecretAsync(string value) =>
        Task.FromResult(new FeedbackSecret(value, ServerTrust.Parse(CaPem, "ca.crt")));

    public void RespondWith(int status, string body = "", params (string Name, string Value)[] headers) =>
        Respond = context =>
        {
            context.Response.StatusCode = status;
            foreach (var (name, value) in headers)
                context.Response.Headers[name] = value;
            return context.Response.WriteAsync(body);
        };

    public void Hang() => Respond = context => Task.Delay(Timeout.Infinite, context.RequestAborted);

    /// <summary>Returns the next request that matches, and skips the requests before it.</summary>
    public async Task<ReceivedRequest> NextAsync(Func<ReceivedRequest, bool>? matches = null)
    {
        // Only a failing test reaches this timeout.
        using var timeout = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while (true)
        {
            var request = await _requests.Reader.ReadAsync(timeout.Token);
            if (matches?.Invoke(request) ?? true)
                return request;
        }
    }

    public void Dispose()
    {
        ((IDisposable)_application).Dispose();
        _ca.Dispose();
    }

    private async Task ServeAsync(HttpContext context)
    {
        using var reader = new StreamReader(context.Request.Body);
        var body = await reader.ReadToEndAsync(context.RequestAborted);
        var target = context.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        var authorization = context.Request.Headers.Authorization.ToString();
        _requests.Writer.TryWrite(new ReceivedRequest($"{context.Request.Method} {target}", authorization, body));
        await Respond(context);
    }
}

/// <param name="Line">The method and the target as it was sent, such as <c>POST /hook</c>.</param>
internal sealed record ReceivedRequest(string Line, string Authorization, string Body)
{
    /// <summary>Returns a string field of the body, or null if the request does not have it.</summary>
    public string? Field(string name) =>
        Body.Length > 0 && JsonElement.Parse(Body).TryGetProperty(name, out var value) ? value.GetString() : null;
}
