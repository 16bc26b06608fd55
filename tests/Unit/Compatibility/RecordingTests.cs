namespace GitOpsKafka.Tests.Unit.Compatibility;

public sealed class RecordingTests
{
    /// <summary>With UPDATE_GOLDEN=1, a release that has only its repository folder is recorded first.</summary>
    [Theory]
    [MemberData(nameof(Release.Names), MemberType = typeof(Release))]
    public async Task Release_is_recorded_completely(string name)
    {
        var release = new Release(name);
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1" && !File.Exists(release.Objects))
            await ReleaseRecorder.RecordAsync(release);

        string[] files =
        [
            release.Objects,
            release.KafkaState,
            release.Export,
            release.Heads,
            release.Spool,
            release.Interface,
        ];

        Assert.All(files, file => Assert.True(Path.Exists(file), $"{file} is missing; record it with UPDATE_GOLDEN=1"));
    }
}
