using System.Security.Cryptography;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace GitOpsKafka.Ui;

/// <summary>
/// Serves the embedded files of <c>console/Ui/Assets</c>. The files of one type are joined in the order of their names. A URL
/// contains a hash of the content, so browsers can cache it permanently. Thread-safe.
/// </summary>
internal static class StaticAssets
{
    public static Asset Stylesheet { get; } = Load("console", ".css", "text/css; charset=utf-8");

    public static Asset Script { get; } = Load("console", ".js", "text/javascript; charset=utf-8");

    public static Asset Logo { get; } = Load("logo", ".svg", "image/svg+xml");

    public static void Map(IEndpointRouteBuilder routes)
    {
        foreach (var asset in new[] { Stylesheet, Script, Logo })
            routes.MapGet(asset.Path, context => WriteAsync(context, asset)).AllowAnonymous();
    }

    private static async Task WriteAsync(HttpContext context, Asset asset)
    {
        // During a rolling update, a page can request the version of another replica.
        var isCurrent = context.Request.Query["v"] == asset.Version;
        context.Response.Headers.CacheControl = isCurrent ? "public, max-age=31536000, immutable" : "no-cache";
        context.Response.ContentType = asset.ContentType;
        context.Response.ContentLength = asset.Content.Length;
        await context.Response.Body.WriteAsync(asset.Content, context.RequestAborted);
    }

    private static Asset Load(string name, string extension, string contentType)
    {
        var assembly = typeof(StaticAssets).Assembly;
        var resources = assembly
            .GetManifestResourceNames()
            .Where(resource => resource.EndsWith(extension, StringComparison.Ordinal))
            .Order(StringComparer.Ordinal);
        using var content = new MemoryStream();
        foreach (var resource in resources)
        {
            using var stream = assembly.GetManifestResourceStream(resource)!;
            stream.CopyTo(content);
        }

        var bytes = content.ToArray();
        var version = Convert.ToHexStringLower(SHA256.HashData(bytes), 0, 6);
        return new Asset($"/assets/{name}{extension}", version, contentType, bytes);
    }

    public sealed record Asset(string Path, string Version, string ContentType, ReadOnlyMemory<byte> Content)
    {
        public string Url => $"{Path}?v={Version}";
    }
}
