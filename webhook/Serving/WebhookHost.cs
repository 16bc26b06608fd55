namespace GitOpsKafka.Webhook.Serving;

/// <summary>Builds the host of the webhook process.</summary>
internal static class WebhookHost
{
    /// <param name="configure">Lets tests customize the builder before the application is built.</param>
    public static WebApplication Create(string[] args, Action<WebApplicationBuilder>? configure = null) =>
        Create(configuration => configuration.AddProcessSettings(args, WebhookSwitches.Table), configure);

    /// <param name="addSettings">Adds the configuration sources that override the environment.</param>
    /// <param name="configure">Customizes the builder before the application is built.</param>
    public static WebApplication Create(
        Action<ConfigurationManager> addSettings,
        Action<WebApplicationBuilder>? configure
    )
    {
        var builder = ProcessHost.CreateBuilder();
        addSettings(builder.Configuration);
        // Probes arrive every few seconds, and each review already has its own log line.
        builder.Logging.AddFilter("Microsoft.AspNetCore", LogLevel.Warning);
        // This category logs only the start and end of requests. While it is enabled at any level, each request gets an
        // activity and a logging scope.
        builder.Logging.AddFilter("Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.None);
        builder.AddWebhook();
        configure?.Invoke(builder);
        return builder.Build();
    }
}
