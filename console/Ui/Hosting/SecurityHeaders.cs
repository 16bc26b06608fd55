using Microsoft.AspNetCore.Builder;

namespace GitOpsKafka.Ui.Hosting;

/// <summary>The response headers that restrict what a browser does with the pages.</summary>
internal static class SecurityHeaders
{
    /// <summary>Allows only the console's own files, so text that reached the markup could not run or load anything.</summary>
    public const string ContentSecurityPolicy =
        "default-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'; object-src 'none'";

    /// <summary>Adds the headers to every response. Call it before any middleware that can respond.</summary>
    public static void UseSecurityHeaders(this IApplicationBuilder application) =>
        application.Use(
            (context, next) =>
            {
                var headers = context.Response.Headers;
                headers.ContentSecurityPolicy = ContentSecurityPolicy;
                headers.XContentTypeOptions = "nosniff";
                headers.XFrameOptions = "DENY";
                // Only the assets replace this value.
                headers.CacheControl = "no-store";
                // URLs contain the names of resources.
                headers["Referrer-Policy"] = "same-origin";
                headers["Cross-Origin-Opener-Policy"] = "same-origin";
                headers["Cross-Origin-Resource-Policy"] = "same-origin";
                return next(context);
            }
        );
}
