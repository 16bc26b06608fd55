namespace GitOpsKafka.Tests.Unit.Core.Rules;

public sealed class FieldPathTests
{
    private static readonly FieldPath Volumes = FieldPath.Spec.Field("storage").Field("volumes");

    private static readonly FieldPath Size = Volumes.Index(0).Field("size");

    [Fact]
    public void Path_is_formatted_as_the_API_server_formats_it()
    {
        Assert.Equal("spec.storage.volumes[0].size", $"{Size}");
        Assert.Equal("spec.config[log.dirs]", $"{FieldPath.Spec.Field("config").Key("log.dirs")}");
        Assert.Equal("<root>", $"{FieldPath.Root}");
    }

    [Fact]
    public void Paths_are_equal_when_all_segments_are_equal()
    {
        var same = FieldPath.Root.Field("spec").Field("storage").Field("volumes").Index(0).Field("size");

        Assert.Equal(Size, same);
        Assert.Equal(Size.GetHashCode(), same.GetHashCode());
        Assert.NotEqual(Size, Volumes.Index(1).Field("size"));
        Assert.NotEqual(Size, FieldPath.Root.Field("size"));
        Assert.NotEqual(Volumes.Key("size"), Volumes.Field("size"));
    }

    [Fact]
    public void Path_is_within_itself_and_its_ancestors()
    {
        Assert.All([Size, Volumes, FieldPath.Spec, FieldPath.Root], ancestor => Assert.True(Size.IsWithin(ancestor)));
        Assert.All([Volumes.Index(1), Size.Field("value"), FieldPath.Metadata], other =>
            Assert.False(Size.IsWithin(other))
        );
    }
}
