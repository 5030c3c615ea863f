name: victoriametrics-select
database: vmselect, whose volume is a cache
each: []
match: {image: vmselect}
keepsData: false
