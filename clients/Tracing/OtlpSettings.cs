using Microsoft.Extensions.Configuration;
using OpenTelemetry.Exporter;

namespace GitOpsKafka.Clients.Tracing;

/// <summary>
/// Reads the options of the exporter from the variables of https://opentelemetry.io/docs/specs/otel/protocol/exporter/.
/// The SDK's trace exporter ignores the <c>OTEL_EXPORTER_OTLP_TRACES_*</c> variants, and silently replaces an invalid
/// endpoint with localhost. Pure.
/// </summary>
internal static class OtlpSettings
{
    private const string Prefix = "OTEL_EXPORTER_OTLP_";
    private const string TracesPrefix = Prefix + "TRACES_";

    /// <returns>Null if tracing is off.</returns>
    /// <exception cref="FormatException">A variable is invalid. The message does not contain its value.</exception>
    public static OtlpExporterOptions? Read(IConfiguration configuration)
    {
        if (!IsEnabled(configuration))
            return null;
        var options = new OtlpExporterOptions { Protocol = ReadProtocol(configuration) };
        options.Endpoint = ReadEndpoint(configuration, options.Protocol == OtlpExportProtocol.Grpc);
        if (Find(configuration, "HEADERS") is { } headers)
        {
            options.Headers = CheckHeaders(headers);
            var isInsecure = bool.TryParse(Find(configuration, "INSECURE")?.Value, out var isSet) && isSet;
            if (options.Endpoint is { Scheme: "http", IsLoopback: false } && !isInsecure)
            {
                throw new FormatException(
                    $"{headers.Name} must not be sent without TLS; use an https:// endpoint, or set "
                        + $"{Prefix}INSECURE=true"
                );
            }
        }

        if (Find(configuration, "TIMEOUT") is { } timeout)
        {
            if (!int.TryParse(timeout.Value, CultureInfo.InvariantCulture, out var milliseconds) || milliseconds <= 0)
                throw new FormatException($"{timeout.Name} must be a positive number of milliseconds");
            options.TimeoutMilliseconds = milliseconds;
        }

        if (Find(configuration, "COMPRESSION") is { } compression)
            options.Compression = ReadCompression(compression);
        return options;
    }

    private static bool IsEnabled(IConfiguration configuration)
    {
        if (string.Equals(Get(configuration, "OTEL_SDK_DISABLED")?.Value, "true", StringComparison.OrdinalIgnoreCase))
            return false;
        return Get(configuration, "OTEL_TRACES_EXPORTER")?.Value.ToLowerInvariant() switch
        {
            null => Find(configuration, "ENDPOINT") is not null,
            "none" => false,
            "otlp" => true,
            _ => throw new FormatException("OTEL_TRACES_EXPORTER must be otlp or none"),
        };
    }

    private static OtlpExportProtocol ReadProtocol(IConfiguration configuration)
    {
        var protocol = Find(configuration, "PROTOCOL");
        return protocol?.Value.ToLowerInvariant() switch
        {
            null or "http/protobuf" => OtlpExportProtocol.HttpProtobuf,
            "grpc" => OtlpExportProtocol.Grpc,
            _ => throw new FormatException($"{protocol?.Name} must be http/protobuf or grpc"),
        };
    }

    private static OtlpExportCompression ReadCompression(Variable compression) =>
        compression.Value.ToLowerInvariant() switch
        {
            "none" => OtlpExportCompression.None,
            "gzip" => OtlpExportCompression.GZip,
            _ => throw new FormatException($"{compression.Name} must be gzip or none"),
        };

    private static Uri ReadEndpoint(IConfiguration configuration, bool isGrpc)
    {
        var endpoint = Find(configuration, "ENDPOINT")
            ?? new Variable(Prefix + "ENDPOINT", isGrpc ? "http://localhost:4317" : "http://localhost:4318");
        if (
            !Uri.TryCreate(endpoint.Value, UriKind.Absolute, out var url)
            || url is not { Scheme: "http" or "https", UserInfo: "" }
        )
            throw new FormatException($"{endpoint.Name} must be an http:// or https:// URL without credentials");
        if (isGrpc || endpoint.Name.StartsWith(TracesPrefix, StringComparison.Ordinal))
            return url;
        return new UriBuilder(url) { Path = url.AbsolutePath.TrimEnd('/') + "/v1/traces" }.Uri;
    }

    /// <summary>Rejects the headers on which the exporter would throw, possibly with a token in the message.</summary>
    private static string CheckHeaders(Variable headers)
    {
        using var request = new HttpRequestMessage();
        foreach (var pair in Uri.UnescapeDataString(headers.Value).TrimEnd(',').Split(','))
        {
            var isValid =
                pair.Split('=', 2, StringSplitOptions.TrimEntries) is [var name, var value]
                && !value.Any(character => character is < ' ' or > '~')
                && !request.Headers.NonValidated.Contains(name)
                && request.Headers.TryAddWithoutValidation(name, value);
            if (!isValid)
                throw new FormatException($"{headers.Name} must have the form NAME=VALUE,NAME=VALUE");
        }

        return headers.Value.TrimEnd(',');
    }

    /// <summary>Returns the variable for traces, or else the one for all signals.</summary>
    private static Variable? Find(IConfiguration configuration, string suffix) =>
        Get(configuration, TracesPrefix + suffix) ?? Get(configuration, Prefix + suffix);

    private static Variable? Get(IConfiguration configuration, string name) =>
        configuration[name]?.Trim() is { Length: > 0 } value ? new Variable(name, value) : null;

    private sealed record Variable(string Name, string Value);
}
