using System.Runtime.CompilerServices;
using System.Text.Encodings.Web;
using GitOpsKafka.Core.Kinds.Backups.Rendering;
using GitOpsKafka.Core.Kinds.Clusters.Rendering;
using GitOpsKafka.Core.Kinds.Connect.Rendering;

namespace GitOpsKafka.Tests.Unit.Core.Rendering;

/// <summary>
/// Compares rendered objects with a folder of golden files. Set <c>UPDATE_GOLDEN=1</c> to regenerate the folder, then
/// review the diff.
/// </summary>
internal static class GoldenFiles
{
    private static readonly JsonSerializerOptions Indented = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>
    /// The ConfigMap keys that contain configuration. The other entries are constants, so the golden files record only
    /// their keys.
    /// </summary>
    private static readonly string[] SettingFiles =
    [
        ConfigMapRenderer.PropertiesFile,
        ZooKeeperConfig.File,
        ConnectSettings.File,
        BackupRenderer.JobFile,
    ];

    /// <summary>Asserts that the objects match their golden files.</summary>
    /// <param name="name">The name of a subfolder of the Golden folder next to the test.</param>
    public static void AssertMatch(string name, IEnumerable<KubeObject> objects, [CallerFilePath] string testFile = "")
    {
        var folder = Path.Combine(Folder(testFile), name);
        var rendered = new SortedDictionary<string, string>(
            objects.SelectMany(Files).ToDictionary(StringComparer.Ordinal),
            StringComparer.Ordinal
        );
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1")
            Write(folder, rendered);

        Assert.Equal(
            rendered.Keys,
            Directory
                .GetFiles(folder, "*", SearchOption.AllDirectories)
                .Select(file => Path.GetRelativePath(folder, file))
                .Order(StringComparer.Ordinal)
        );
        Assert.All(rendered, file => Assert.Equal(File.ReadAllText(Path.Combine(folder, file.Key)), file.Value));
    }

    /// <summary>Parses a manifest file in the Golden folder next to the test, which must have no errors.</summary>
    public static ManifestFile ReadManifests(string name, [CallerFilePath] string testFile = "")
    {
        var content = File.ReadAllBytes(Path.Combine(Folder(testFile), name + ".yaml"));
        var parsed = ManifestParser.Parse(name + ".yaml", content, ManifestLimits.Default);
        Assert.Empty(parsed.Errors);
        return parsed;
    }

    /// <summary>Returns the Golden folder next to the calling test.</summary>
    public static string Folder([CallerFilePath] string testFile = "") =>
        Path.Combine(Path.GetDirectoryName(testFile)!, "Golden");

    /// <summary>
    /// Returns the golden files of one object. The configuration in a ConfigMap gets a separate file, so that a diff
    /// shows only the changed lines.
    /// </summary>
    private static IEnumerable<KeyValuePair<string, string>> Files(KubeObject rendered)
    {
        var json = rendered.ToNode();
        if (rendered.Key.Type == ResourceType.ConfigMaps)
        {
            var texts = json["data"]!.AsObject();
            yield return KeyValuePair.Create(
                $"{rendered.Key.Name}.properties",
                SettingFiles.Select(file => texts[file]).First(text => text is not null)!.GetValue<string>()
            );
            json["data"] = new JsonObject(texts.Select(text => KeyValuePair.Create<string, JsonNode?>(text.Key, "…")));
        }

        yield return KeyValuePair.Create(
            $"{rendered.Key.Type.Kind}.{rendered.Key.Name}.json",
            json.ToJsonString(Indented) + "\n"
        );
    }

    private static void Write(string folder, IDictionary<string, string> files)
    {
        if (Directory.Exists(folder))
            Directory.Delete(folder, recursive: true);
        foreach (var (name, text) in files)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(Path.Combine(folder, name))!);
            File.WriteAllText(Path.Combine(folder, name), text);
        }
    }
}
