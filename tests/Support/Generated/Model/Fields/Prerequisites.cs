using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace GitOpsKafka.Tests.Support.Generated.Model.Fields;

/// <summary>Supplies the objects in Data/prerequisites.yaml to the histories that refer to them.</summary>
internal static class Prerequisites
{
    private static readonly Dictionary<string, string> GeneratedValues = new(
        Generate("first").Concat(Generate("second"))
    );

    private static readonly List<(string Name, JsonElement Json)> Objects =
    [
        .. YamlFiles
            .ReadData("prerequisites.yaml")
            .AsObject()
            .Select(entry => (entry.Key, JsonSerializer.SerializeToElement(Encode(entry.Value!.AsObject())))),
    ];

    /// <summary>
    /// Returns a YAML stream with the namespace of each manifest, and with each object whose name a manifest contains,
    /// in the namespace of that manifest.
    /// </summary>
    public static string For(IEnumerable<HistoryStep> steps)
    {
        var namespaces = steps
            .SelectMany(step => step.Files.Values)
            .Distinct()
            .GroupBy(NamespaceOf)
            .Where(files => files.Key is not null)
            .OrderBy(files => files.Key, StringComparer.Ordinal);
        var documents = new List<JsonObject>();
        foreach (var files in namespaces)
        {
            documents.Add(Named(new JsonObject { ["apiVersion"] = "v1", ["kind"] = "Namespace" }, files.Key!, null));
            documents.AddRange(
                Objects
                    .Where(entry => files.Any(file => file.Contains(entry.Name, StringComparison.Ordinal)))
                    .Select(entry => Named(JsonObject.Create(entry.Json)!, entry.Name, files.Key))
            );
        }

        return YamlText.WriteAll(documents.Select(document => JsonSerializer.SerializeToElement(document)));
    }

    /// <summary>Returns metadata.namespace of a manifest in block style, or null for another file.</summary>
    private static string? NamespaceOf(string file) =>
        file.Split('\n')
            .SkipWhile(line => line != "metadata:")
            .FirstOrDefault(line => line.StartsWith("  namespace: ", StringComparison.Ordinal))
            ?.Split(' ')[^1];

    private static JsonObject Named(JsonObject document, string name, string? @namespace)
    {
        document["metadata"] = new JsonObject { ["name"] = name };
        if (@namespace is not null)
            document["metadata"]!["namespace"] = @namespace;
        return document;
    }

    private static JsonObject Encode(JsonObject document)
    {
        if (document["data"] is not JsonObject data)
            return document;
        foreach (var (key, value) in data.ToList())
        {
            var text = (string)value!;
            data[key] = Convert.ToBase64String(
                Encoding.UTF8.GetBytes(text.StartsWith('$') ? GeneratedValues[text] : text)
            );
        }

        return document;
    }

    private static Dictionary<string, string> Generate(string name)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        // The validity spans the simulated clock and the real one.
        var start = new DateTimeOffset(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);
        using var certificate = request.CreateSelfSigned(start, start.AddYears(100));
        return new Dictionary<string, string>
        {
            [$"${name}-certificate"] = certificate.ExportCertificatePem(),
            [$"${name}-private-key"] = key.ExportPkcs8PrivateKeyPem(),
            [$"${name}-encryption-key"] = Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(name))),
        };
    }
}
